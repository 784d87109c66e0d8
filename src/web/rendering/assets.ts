// Static files: compressed when first asked for, under addresses that contain a hash of the content, so that a browser
// fetches each version only once.
import {createHash} from 'node:crypto'
import {readdirSync, readFileSync} from 'node:fs'
import {basename, extname} from 'node:path'
import {promisify} from 'node:util'
import {brotliCompress, constants, gzip} from 'node:zlib'
import type {Context, Middleware, Next} from 'koa'
import {once, readText} from '#lib'
import {readViews, viewsFolder} from './read-views.ts'
import {buildStylesheet, webFonts} from './stylesheet.ts'

const ownDir = new URL('../../../views/assets/', import.meta.url)

/** Reads a library's script without the link to its source map, which is not served. */
const readLibrary = (path: string): string =>
  readFileSync(new URL(import.meta.resolve(path)), 'utf8').replace(/\n\/\/# sourceMappingURL.*/, '')

const hashContent = (content: Buffer | string): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 12)

const types: Record<string, string> = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
}
const alreadyCompressed = new Set(['.woff2', '.png'])

type Asset = {
  path: string
  type: string
  hash: string
  encodings: {br(): Promise<Buffer>; gzip(): Promise<Buffer>} | null
  body: Buffer
}

/**
 * Compresses a file with Brotli or gzip on first request, in zlib's threads. Brotli's highest quality would save little
 * more and take several times as long.
 */
const encode = (body: Buffer): Asset['encodings'] => ({
  br: once(() =>
    promisify(brotliCompress)(body, {
      params: {[constants.BROTLI_PARAM_QUALITY]: 10, [constants.BROTLI_PARAM_SIZE_HINT]: body.length},
    }),
  ),
  gzip: once(() => promisify(gzip)(body, {level: 9})),
})

function asset(name: string, body: Buffer): Asset {
  const extension = extname(name)
  const type = types[extension]
  if (!type) throw new Error(`No content type for ${name}`)
  const hash = hashContent(body)
  const path = `/assets/${name.slice(0, -extension.length)}.${hash}${extension}`
  return {path, type, hash, body, encodings: alreadyCompressed.has(extension) ? null : encode(body)}
}

const commentLines = /^ *(\/\/.*|\/\*\*[\s\S]*?\*\/)\n/gm
const indentation = /^ +/gm
const shared = ['notice.js', 'sought.js']

const isStandaloneScript = (name: string) => name === 'theme.js' || /\.(worker|page)\.js$/.test(name)

/**
 * Bundles the common scripts into one module. The `shared` scripts come first, and each other script gets its own block
 * so that names cannot clash. Not bundled are `theme.js` (which runs before the first paint), workers, and `.page.js`
 * files (loaded only by the pages that use them).
 */
function bundleScripts(names: readonly string[]): string {
  const scripts = names.filter((name) => name.endsWith('.js') && !isStandaloneScript(name) && !shared.includes(name))
  const read = (name: string) => readText(new URL(name, ownDir)).replace(commentLines, '').replace(indentation, '')
  return shared.map(read).join('') + scripts.map((name) => `{\n${read(name)}}\n`).join('')
}

/** Gives a page's own script the shared scripts that it names in a line such as `// Needs notice.js`. */
const withNeededScripts = (script: string): string =>
  script.replace(/^\/\/ Needs ([\w-]+\.js)$/gm, (_, name) => readText(new URL(name, ownDir)))

type Collection = {byName: Map<string, Asset>; byPath: Map<string, Asset>}

function collect(): Collection {
  const byName = new Map<string, Asset>()
  for (const {name, file} of webFonts) byName.set(name, asset(name, readFileSync(file)))
  byName.set('htmx.js', asset('htmx.js', Buffer.from(readLibrary('htmx.org/dist/htmx.min.js'))))
  const names = readdirSync(ownDir)
  for (const name of names.filter((name) => isStandaloneScript(name) || /\.(svg|png|page\.css)$/.test(name))) {
    const file = new URL(name, ownDir)
    byName.set(
      name,
      asset(name, name.endsWith('.png') ? readFileSync(file) : Buffer.from(withNeededScripts(readText(file)))),
    )
  }
  const js = bundleScripts(names)
  byName.set('mukda.js', asset('mukda.js', Buffer.from(js)))
  const pages = [...readViews(viewsFolder).values(), js]
  const css = buildStylesheet(pages, ownDir, (name) => byName.get(name)?.path ?? '')
  byName.set('mukda.css', asset('mukda.css', Buffer.from(css)))
  return {byName, byPath: new Map([...byName.values()].map((one) => [one.path, one]))}
}

const getAssets = once(collect)

/** The address of a static file by its plain name, such as `mukda.css`. */
export function assetUrl(name: string): string {
  const found = getAssets().byName.get(name)
  if (!found) throw new Error(`No such asset: ${name}`)
  return found.path
}

async function send(ctx: Context, found: Asset): Promise<void> {
  const encoding = found.encodings && (['br', 'gzip'] as const).find((one) => ctx.acceptsEncodings(one))
  ctx.set('Cache-Control', 'public, max-age=31536000, immutable')
  ctx.set('X-Content-Type-Options', 'nosniff')
  if (found.path.includes('.worker.')) ctx.set('Service-Worker-Allowed', '/')
  ctx.set('ETag', `"${found.hash}${encoding ? `-${encoding}` : ''}"`)
  if (found.encodings) ctx.vary('Accept-Encoding')
  ctx.status = 200
  ctx.type = found.type
  if (ctx.fresh) {
    ctx.status = 304
    return
  }
  if (found.encodings && encoding) {
    ctx.set('Content-Encoding', encoding)
    ctx.body = await found.encodings[encoding]()
  } else ctx.body = found.body
}

const pdfjsPath = '/assets/pdfjs/'

/**
 * Turns each class's static block, which Safari before 16.4 cannot parse, into a private method that a static field
 * calls at the same moment. The official legacy build of PDF.js has static blocks too.
 */
const replaceStaticBlocks = (script: string): string =>
  script.replace(/\bstatic\{/g, (_, at) => `static #ran${at}=this.#block${at}();static #block${at}(){`)

/**
 * Loads the PDF.js files on first use, with core-js for the built-ins that older browsers lack. PDF.js renders
 * enclosures inside the page, which mobile browsers cannot do. Its files import each other by name, so the hash of their
 * contents is in the folder name.
 */
const pdfjs = once(() => {
  const folder = new URL('./', import.meta.resolve('unpdf/pdfjs'))
  const names = readdirSync(folder).filter((name) => /^pdfjs.*\.mjs$/.test(name))
  const files = [
    ...names.map((name) => ({name, text: replaceStaticBlocks(readFileSync(new URL(name, folder), 'utf8'))})),
    {name: 'core-js.js', text: readLibrary('core-js-bundle/minified.js')},
  ].map(({name, text}) => ({name, file: asset(name, Buffer.from(text))}))
  const path = `${pdfjsPath}${hashContent(files.map(({file}) => file.hash).join())}/`
  return {path, byPath: new Map(files.map(({name, file}) => [path + name, file]))}
})

export const pdfjsUrl = (): string => pdfjs().path

/** Lists every static file that is served, so that a test can check them all against the supported browsers. */
export function listServedFiles(): {name: string; body: Buffer}[] {
  const files = [...getAssets().byName, ...pdfjs().byPath]
  return files.map(([path, {body}]) => ({name: basename(path), body}))
}

/** Answers GET and HEAD under `/assets/` and passes everything else on. Comes before sessions and abilities. */
export function assetsMiddleware(): Middleware {
  const {byPath} = getAssets()
  return (ctx: Context, next: Next) => {
    if (!ctx.path.startsWith('/assets/') || (ctx.method !== 'GET' && ctx.method !== 'HEAD')) return next()
    const found = (ctx.path.startsWith(pdfjsPath) ? pdfjs().byPath : byPath).get(ctx.path)
    return found ? send(ctx, found) : undefined
  }
}
