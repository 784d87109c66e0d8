// Compresses pages and JSON without letting their length give away what they hold (the BREACH attack).
import {randomInt} from 'node:crypto'
import {promisify} from 'node:util'
import {gzip, gzipSync} from 'node:zlib'
import type {Middleware} from 'koa'

const minBytes = 1024

/**
 * The largest response that is compressed synchronously. Larger ones go to another thread, which for a small response
 * would cost more than the compression.
 */
const maxSyncBytes = 256 * 1024

/**
 * Gzip options with small tables. Setting up zlib's default tables takes a fifth of the time and gains nothing for a
 * page.
 */
const options = {level: 2, memLevel: 6, windowBits: 14}
const maxPadding = 100

/** The gzip flag FNAME, in the fourth byte. It means that a file name follows the ten-byte header. */
const gzipNameFlag = 0x08

/** Adds a file name of random length to the gzip header, to obscure the response's length. Browsers ignore the name. */
function addRandomPadding(zipped: Buffer): Buffer {
  zipped.writeUInt8(zipped.readUInt8(3) | gzipNameFlag, 3)
  return Buffer.concat([
    zipped.subarray(0, 10),
    Buffer.from(`${'a'.repeat(randomInt(1, maxPadding))}\0`),
    zipped.subarray(10),
  ])
}

/**
 * Middleware that gzips HTML and JSON responses. Requests that the browser marks as caused by another site are not
 * compressed, because the BREACH attack guesses secrets from the lengths of many such responses.
 */
export const compressionMiddleware = (): Middleware =>
  async function compressAnswer(ctx, next) {
    await next()
    const {body} = ctx
    const isJson = typeof body === 'object' && body !== null && Object.getPrototypeOf(body) === Object.prototype
    if (!isJson && typeof body !== 'string') return
    ctx.vary('Accept-Encoding')
    if (ctx.get('Sec-Fetch-Site').endsWith('-site') || !ctx.get('Accept-Encoding').includes('gzip')) return
    if (!ctx.acceptsEncodings('gzip')) return
    const bytes = Buffer.from(isJson ? JSON.stringify(body) : String(body))
    if (bytes.length < minBytes) return
    const zipped = bytes.length > maxSyncBytes ? await promisify(gzip)(bytes, options) : gzipSync(bytes, options)
    ctx.set('Content-Encoding', 'gzip')
    ctx.body = addRandomPadding(zipped)
  }
