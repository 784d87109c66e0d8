import {deflateRawSync} from 'node:zlib'
import type {CrawlUser, HttpResponse} from './client.ts'
import type {RunningDemo} from './demo.ts'
import {formatResponse} from './response-text.ts'
import {maskUrlVariables} from './routes.ts'

/** One recorded response. `packed` is its text, deflated and not yet normalised. */
export type RecordedResponse = {route: string; address: string; status: number; packed: Uint8Array}

/**
 * The responses of one run, under keys that are stable across runs. `unreached` lists the routes that no
 * account could use.
 */
export type Recording = {entries: Map<string, RecordedResponse>; routes: string[]; unreached: string[]}

export type RecordedRequest = {user: CrawlUser; route: string; address: string; variant: string}

export class HttpResponseRecorder {
  readonly entries = new Map<string, RecordedResponse>()
  readonly #demo: RunningDemo

  constructor(demo: RunningDemo) {
    this.#demo = demo
  }

  async add({user, route, address, variant}: RecordedRequest, answer: HttpResponse): Promise<void> {
    const name = `${user.name}: ${route.split(' ')[0]} ${maskUrlVariables(address)} (${variant})`
    let key = name
    for (let count = 2; this.entries.has(key); count++) key = `${name} #${count}`
    const text = (await formatResponse(answer))
      .replaceAll(this.#demo.origin, 'http://demo')
      .replaceAll(this.#demo.dataDir, '/data')
    // Copying the result releases the much larger buffer that zlib wrote into.
    const packed = new Uint8Array(deflateRawSync(text, {level: 1}))
    this.entries.set(key, {route, address, status: answer.status, packed})
  }
}
