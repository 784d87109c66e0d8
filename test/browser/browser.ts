// One browser for all test files of a process.
import {registerCompletionHandler} from 'ava'
import type {Browser} from 'playwright-core'
import {launchChromium} from '../support/chromium.ts'

let launched: Promise<Browser> | undefined

export function browserOfAll(): Promise<Browser> {
  if (!launched) registerCompletionHandler(async () => (await launched)?.close())
  launched ??= launchChromium()
  return launched
}
