// Shares one browser between all test files of a process.
import {type IncomingMessage, Server} from 'node:http'
import {registerCompletionHandler} from 'ava'
import type {Browser, Locator} from 'playwright-core'
import {launchChromium} from '../support/system/chromium.ts'

let launched: Promise<Browser> | undefined

/**
 * Patches every click, tap and key press to wait until the resulting page has fully loaded. Playwright only waits until
 * the page starts to arrive, so on a busy machine a test could count half a table, or type before the scripts have run.
 * Playwright has no option for this.
 */
async function waitAfterClicks(browser: Browser): Promise<Browser> {
  const page = await browser.newPage()
  const prototype: Locator = Object.getPrototypeOf(page.locator('body'))
  for (const name of ['click', 'tap', 'press'] as const) {
    const act = prototype[name]
    prototype[name] = async function (this: Locator, ...args: unknown[]) {
      await Reflect.apply(act, this, args)
      await this.page().waitForLoadState()
    }
  }
  await page.close()
  return browser
}

/** Delays the browser's requests to every server in this process, to expose tests that rely on a fast response. */
function addLatency(ms: number): void {
  const {emit} = Server.prototype
  Server.prototype.emit = function (...args: unknown[]) {
    const pass = () => Reflect.apply(emit, this, args)
    const isFromBrowser =
      args[0] === 'request' && (args[1] as IncomingMessage).headers['user-agent']?.includes('Chrome')
    return isFromBrowser ? Boolean(setTimeout(pass, ms)) : pass()
  }
}

if (process.env.TEST_LATENCY) addLatency(Number(process.env.TEST_LATENCY))

export function getSharedBrowser(): Promise<Browser> {
  if (!launched) registerCompletionHandler(async () => (await launched)?.close())
  launched ??= launchChromium().then(waitAfterClicks)
  return launched
}
