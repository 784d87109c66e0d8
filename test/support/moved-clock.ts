// Loaded before a program, it moves the machine's clock by the days in the file `MOVED_CLOCK`, also while it runs.
import {readFileSync} from 'node:fs'

const shift = () => Number(readFileSync(process.env.MOVED_CLOCK ?? '', 'utf8')) * 86_400_000
const realNow = Date.now

Date.now = () => realNow() + shift()
globalThis.Date = new Proxy(Date, {
  construct: (target, args, derived) => Reflect.construct(target, args.length === 0 ? [Date.now()] : args, derived),
})
