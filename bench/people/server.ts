// Starts the server like `npm start`, but with today's date set to that of the example province.
import {serve} from '#app/serve.ts'
import {readConfig} from '#core'

await serve({...readConfig(process.env), today: process.argv[2] ?? null})
