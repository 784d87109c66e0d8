// Compresses pages and JSON without letting their length give away what they hold (the BREACH attack).
import {randomInt} from 'node:crypto'
import {promisify} from 'node:util'
import {gzip, gzipSync} from 'node:zlib'
import type {Middleware} from 'koa'

const leastBytes = 1024

/** A larger answer is compressed in another thread; for a smaller one, handing it over costs more than the work. */
const maxAtOnce = 256 * 1024

/** Setting up zlib's usual tables takes a fifth of the time, and gains nothing for a page. */
const options = {level: 2, memLevel: 6, windowBits: 14}
const mostPadding = 100

/** The ten bytes of a gzip header are followed by a file name if this bit of the fourth is set. */
const hasName = 0x08

/** Adds a name of random length, which browsers ignore, so that the length of one answer says little. */
function padded(zipped: Buffer): Buffer {
  zipped.writeUInt8(zipped.readUInt8(3) | hasName, 3)
  return Buffer.concat([
    zipped.subarray(0, 10),
    Buffer.from(`${'a'.repeat(randomInt(1, mostPadding))}\0`),
    zipped.subarray(10),
  ])
}

/**
 * To guess a secret by lengths, another site must make the browser ask for a page many times. Browsers say when another
 * site is the cause, and such answers are not compressed.
 */
export const compress = (): Middleware =>
  async function compressAnswer(ctx, next) {
    await next()
    const {body} = ctx
    const isJson = typeof body === 'object' && body !== null && Object.getPrototypeOf(body) === Object.prototype
    if (!isJson && typeof body !== 'string') return
    ctx.vary('Accept-Encoding')
    if (ctx.get('Sec-Fetch-Site').endsWith('-site') || !ctx.get('Accept-Encoding').includes('gzip')) return
    if (!ctx.acceptsEncodings('gzip')) return
    const bytes = Buffer.from(isJson ? JSON.stringify(body) : String(body))
    if (bytes.length < leastBytes) return
    const zipped = bytes.length > maxAtOnce ? await promisify(gzip)(bytes, options) : gzipSync(bytes, options)
    ctx.set('Content-Encoding', 'gzip')
    ctx.body = padded(zipped)
  }
