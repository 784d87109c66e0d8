// Uploads as a network delivers them: in pieces of any size, and sometimes only in part.
import {once as nextEvent} from 'node:events'
import fs, {existsSync, readdirSync} from 'node:fs'
import type {FileHandle} from 'node:fs/promises'
import {createServer} from 'node:http'
import {syncBuiltinESMExports} from 'node:module'
import {type AddressInfo, connect} from 'node:net'
import {join} from 'node:path'
import {setImmediate as nextTurn} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {createApp} from '#app/app.ts'
import {createLog} from '#app/log.ts'
import {modules} from '#app/modules.ts'
import {type Module, translator} from '#core'
import {fileChunkSize, newId} from '#lib'
import {attachUploads, filesOfRecord, readWholeFile} from '#services/files'
import {field, formGroup} from '#web'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'

const once = onceOf(test)
const path = '/trial/files'
const boundary = '----FormBoundary7MA4YWxk'
const closingLine = `--${boundary}--\r\n`

const fieldPart = (name: string, value: string) =>
  `--${boundary}\r\nContent-Disposition: form-data; name="${name}"\r\n\r\n${value}\r\n`

const filePart = (name: string, text: string) =>
  `--${boundary}\r\nContent-Disposition: form-data; name="files"; filename="${name}"\r\nContent-Type: text/plain\r\n\r\n${text}\r\n`

/** Builds a form that attaches `texts` to the record `paper`. It ends with a file input that was left empty. */
const buildForm = (paper: string, texts: readonly string[]) =>
  [fieldPart('paper', paper), ...texts.map((text, at) => filePart(`${at}.txt`, text)), filePart('', '')].join('') +
  closingLine

const trial: Module = {
  name: 'trial',
  pages: {
    under: ['trial'],
    read: async () => (router, deps) =>
      void formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow'})('add', {
        path,
        fields: {paper: field.text(40), files: field.files({label: 'control.field.rows'})},
        async run(tx, _record, {paper, files}) {
          await attachUploads(tx, files, {subject: 'Paper', subjectId: paper, unitId: null})
        },
        redirect: () => '/account',
      }),
  },
}

/** Returns a list that receives each file handle that is opened in `folder` until the test ends. */
function watchFileHandles(t: ExecutionContext, folder: string): FileHandle[] {
  const handles: FileHandle[] = []
  const {open} = fs.promises
  fs.promises.open = async (file, ...options) => {
    const handle = await open(file, ...options)
    if (String(file).startsWith(folder)) handles.push(handle)
    return handle
  }
  syncBuiltinESMExports()
  t.teardown(() => {
    fs.promises.open = open
    syncBuiltinESMExports()
  })
  return handles
}

/**
 * How a body travels. It is cut at the offsets `cuts`. With `dropAt`, the connection is closed after that many bytes,
 * or with `isReset` it is reset.
 */
type Delivery = {cuts?: readonly number[]; dropAt?: number; isReset?: boolean; contentType?: string}

async function serveUploadForm(t: ExecutionContext) {
  t.timeout(120_000, 'the handler of a request has not ended')
  const deps = await testDeps(t, {modules: [...modules, trial]})
  deps.config = {...deps.config, dataDir: tempFolder(t)}
  const loggedErrors: string[] = []
  deps.log = createLog('error', {write: (line) => void loggedErrors.push(line)})
  const folder = join(deps.config.dataDir, 'uploads')
  const handles = watchFileHandles(t, folder)
  const {cookie} = await createTestPerson(deps, {roles: []})
  const app = createApp(deps, {watchesRestore: false, countsTasks: false})
  const answer = app.callback()
  const server = createServer()
  t.teardown(() => void server.close().closeAllConnections())
  await nextEvent(server.listen(0, '127.0.0.1'), 'listening')
  const {port} = server.address() as AddressInfo

  /** Sends a body, and waits until the request's handler has ended. Returns the response, unless `dropAt` is set. */
  async function send(body: string, {cuts = [], dropAt, isReset, contentType}: Delivery = {}): Promise<string> {
    const socket = connect({port, host: '127.0.0.1', noDelay: true}).on('error', () => {})
    let response = ''
    socket.setEncoding('utf8').on('data', (text) => {
      response += text
    })
    const closed = new Promise((resolve) => socket.once('close', resolve))
    const head = [
      `POST ${path} HTTP/1.1`,
      `Host: 127.0.0.1:${port}`,
      `Origin: http://127.0.0.1:${port}`,
      `Cookie: ${cookie}`,
      'Accept: text/html',
      'Connection: close',
      `Content-Type: ${contentType ?? `multipart/form-data; boundary=${boundary}`}`,
      `Content-Length: ${body.length}`,
    ]
    const headText = `${head.join('\r\n')}\r\n\r\n`
    socket.write(headText)
    const [req, res] = await nextEvent(server, 'request')
    const handled = answer(req, res)
    const last = dropAt ?? body.length
    let sent = 0
    for (const end of [...cuts.filter((cut) => cut < last).sort((a, b) => a - b), last]) {
      socket.write(body.slice(sent, end))
      sent = end
      // The next piece waits until the server has read this one, or the two pieces would arrive together.
      while (!socket.destroyed && req.socket.bytesRead < headText.length + sent) await nextTurn()
    }
    if (dropAt !== undefined) isReset ? socket.resetAndDestroy() : socket.destroy()
    await Promise.all([handled, closed])
    return response
  }

  async function readStoredTexts(paper: string): Promise<string[]> {
    const files = await filesOfRecord(deps.db, 'Paper', paper)
    files.sort((a, b) => a.name.localeCompare(b.name))
    return Array.fromAsync(files, async ({id}) => Buffer.from(await readWholeFile(deps, id)).toString())
  }

  const listLeftovers = () => [...(existsSync(folder) ? readdirSync(folder) : []), ...handles.filter(({fd}) => fd >= 0)]
  return {send, readStoredTexts, listLeftovers, handles, app, loggedErrors}
}

const statusOf = (response: string) => Number(response.split(' ', 2)[1])

once('a form is saved when its last one or two bytes arrive separately', async (t) => {
  const {send, readStoredTexts, listLeftovers} = await serveUploadForm(t)
  for (const late of [1, 2]) {
    const paper = newId()
    const start = fieldPart('paper', paper)
    // A socket is read 65,536 bytes at a time, so the end of such a body arrives separately on any network.
    const text = 'x'.repeat(131_072 + late - (start + filePart('0.txt', '') + closingLine).length)
    const response = await send(start + filePart('0.txt', text) + closingLine, {cuts: [131_072]})
    t.deepEqual([statusOf(response), await readStoredTexts(paper), listLeftovers()], [303, [text], []])
  }
})

once('a form with too much text is refused, and not saved without its end', async (t) => {
  const {send, readStoredTexts, listLeftovers} = await serveUploadForm(t)
  const withParts = (paper: string, parts: string) =>
    fieldPart('paper', paper) + filePart('0.txt', 'text') + parts + closingLine
  const response = await send(withParts('over', fieldPart('more', 'x'.repeat(34_000_000))))
  t.deepEqual([statusOf(response), await readStoredTexts('over'), listLeftovers()], [413, [], []])
  t.true(response.includes(translator('th')('refusal.textTooLarge', {megabytes: 32})))
  t.is(statusOf(await send(withParts('within', fieldPart('more', 'text').repeat(1000)))), 303)
})

once('file inputs that were left empty do not count as files', async (t) => {
  const {send, readStoredTexts} = await serveUploadForm(t)
  const paper = newId()
  const response = await send(filePart('', '').repeat(300) + buildForm(paper, ['text']))
  t.deepEqual([statusOf(response), await readStoredTexts(paper)], [303, ['text']])
})

once('a form whose content type names no boundary is refused as a bad request', async (t) => {
  const {send} = await serveUploadForm(t)
  t.is(statusOf(await send(buildForm('p1', ['text']), {contentType: 'multipart/form-data'})), 400)
})

/** Texts that resemble the start of a boundary, in sizes around those of the parser's and the temporary file's buffers. */
const fileTexts = fc
  .tuple(
    fc.constantFrom('text ', '\r\n', '-', `\r\n--${boundary.slice(0, -1)}`),
    fc.constantFrom(4, 16_384, 65_536, 131_072, fileChunkSize, 2 * fileChunkSize),
    fc.integer({min: -3, max: 300}),
  )
  .map(([filling, size, more]) => 'a'.padEnd(size + more, filling))

/** A place in a body of a given length. Many places are near an end, where the boundaries and headers are. */
const places = fc.oneof(
  fc.nat(1_000_000).map((share) => (length: number) => Math.floor((length * share) / 1_000_000)),
  fc.nat(300).map((bytes) => (length: number) => Math.min(bytes, length)),
  fc.nat(300).map((bytes) => (length: number) => Math.max(length - bytes, 0)),
  fc.nat(5).map((bytes) => (length: number) => length - bytes),
)

once('however an upload is cut or dropped, it is saved whole or not at all, and leaves nothing open', async (t) => {
  const {send, readStoredTexts, listLeftovers, handles} = await serveUploadForm(t)
  const property = fc.property(
    fc.array(fileTexts, {minLength: 1, maxLength: 3}),
    fc.array(places, {maxLength: 8}),
    fc.option(places, {freq: 2}),
    fc.boolean(),
    async (contents, cutPlaces, dropPlace, isReset) => {
      const paper = newId()
      const texts = contents.map((text, at) => at + text)
      const body = buildForm(paper, texts)
      const cuts = cutPlaces.map((place) => place(body.length))
      const dropAt = dropPlace?.(body.length)
      const response = await send(body, dropAt === undefined ? {cuts} : {cuts, dropAt, isReset})
      const stored = await readStoredTexts(paper)
      if (dropAt === undefined && statusOf(response) !== 303) throw new Error(`answered ${statusOf(response)}`)
      const isWhole = stored.length === texts.length && stored.every((text, at) => text === texts[at])
      if (!isWhole && (dropAt === undefined || stored.length > 0)) throw new Error('not saved whole')
      if (listLeftovers().length > 0) throw new Error('a temporary file or its handle remains')
    },
  )
  await fc.assert(property, {numRuns: 40, endOnFailure: true})
  t.true(handles.length > 0)
})

once('an upload that its sender breaks off is not logged as an error, but a lost database connection is', async (t) => {
  const {send, app, loggedErrors} = await serveUploadForm(t)
  const body = buildForm(newId(), ['x'.repeat(5000)])
  for (const isReset of [false, true]) await send(body, {dropAt: 2500, isReset})
  t.deepEqual(loggedErrors, [])
  app.emit('error', Object.assign(new Error('read ECONNRESET'), {code: 'ECONNRESET', fatal: true}))
  t.is(loggedErrors.length, 1)
})
