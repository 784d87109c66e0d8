// A preload script that shifts the process's clock by the number of days in the file named by `MOVED_CLOCK`. The file
// can be changed while the process runs.
import {readFileSync} from 'node:fs'

const shift = () => Number(readFileSync(process.env.MOVED_CLOCK ?? '', 'utf8')) * 86_400_000
const realNow = Date.now

Date.now = () => realNow() + shift()
globalThis.Date = new Proxy(Date, {
  construct: (target, args, derived) => Reflect.construct(target, args.length === 0 ? [Date.now()] : args, derived),
})
