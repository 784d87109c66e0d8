// What `npm start` runs, but on the day of the example province.
import {serve} from '#app/serve.ts'
import {readConfig} from '#core'

await serve({...readConfig(process.env), today: process.argv[2] ?? null})
