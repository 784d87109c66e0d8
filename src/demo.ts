// `npm run demo`: the whole program with the example province. It starts afresh each time, and only this computer can
// reach it.
import './app/demo.ts'
