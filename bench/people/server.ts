// What `npm start` runs, but on the day of the example province. Any message is answered with the memory it has used.
import {serve} from '#app/serve.ts'
import {readConfig} from '#core'

process.on('message', () => process.send?.(process.resourceUsage()))
await serve({...readConfig(process.env), today: process.argv[2] ?? null})
