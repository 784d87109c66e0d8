import {randomBytes} from 'node:crypto'
import fs, {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import {request} from 'node:http'
import {syncBuiltinESMExports} from 'node:module'
import {dirname, join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {type Module, translator} from '#core'
import {fileChunkSize, readWholeContent} from '#lib'
import {attachUploads, filesOfRecord, readWholeFile, stripUploadMetadata} from '#services/files'
import {field, formGroup, type Upload} from '#web'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'

const once = onceOf(test)
const path = '/trial/files'
const secret = 'the name of the witness'

/** Builds a text file of `size` bytes that begins with the secret and differs from every other. */
const buildFile = (size: number, name = 'a.txt') => ({
  field: 'files',
  name,
  bytes: Buffer.from((secret + randomBytes(size).toString('hex')).slice(0, size)),
})

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await pause(5)
}

/** Serves a form that attaches its files. `prepare` runs in the handler first, and may replace the uploads. */
async function serveUploadForm(t: ExecutionContext, prepare = async (uploads: Upload[]) => uploads) {
  const trial: Module = {
    name: 'trial',
    pages: {
      under: ['trial'],
      read: async () => (router, deps) =>
        void formGroup(router, deps, {
          messages: 'control',
          keyOf: () => 'control.step.addRow',
          above: () => [{label: 'บน', href: '/account'}],
        })('add', {
          path,
          fields: {process: field.text(40, {optional: true}), files: field.files({label: 'control.field.rows'})},
          async run(tx, _record, {files}) {
            await attachUploads(tx, await prepare(files), {subject: 'Paper', subjectId: 'p1', unitId: null})
          },
        }),
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  deps.config = {...deps.config, dataDir: tempFolder(t)}
  const folder = join(deps.config.dataDir, 'uploads')
  const client = (await serve(t, deps)).as((await createTestPerson(deps, {roles: []})).cookie)
  const listTemporaryFiles = () => (existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [])

  async function readStoredFiles(): Promise<Buffer[]> {
    const files = await filesOfRecord(deps.db, 'Paper', 'p1')
    files.sort((a, b) => a.name.localeCompare(b.name))
    return Array.fromAsync(files, async ({id}) => Buffer.from(await readWholeFile(deps, id)))
  }

  /** Sends the beginning of a form with one file, and leaves the connection open. */
  function startUpload(bytes: Buffer) {
    const headers = {
      origin: client.url,
      cookie: client.cookie ?? '',
      'content-type': 'multipart/form-data; boundary=zz',
    }
    const sending = request(client.url + path, {method: 'POST', headers, agent: false}).on('error', () => {})
    sending.write('--zz\r\nContent-Disposition: form-data; name="files"; filename="a.txt"\r\n\r\n')
    sending.write(bytes)
    return sending
  }
  return {client, folder, listTemporaryFiles, readStoredFiles, startUpload}
}

/** Lets each file that is opened in `folder` grow to `room` bytes only, as on a disk that is nearly full. */
function limitDiskSpace(t: ExecutionContext, folder: string, room: number): void {
  const {open} = fs.promises
  fs.promises.open = async (file, ...options) => {
    const handle = await open(file, ...options)
    if (!String(file).startsWith(folder)) return handle
    const write = handle.write.bind(handle)
    return Object.assign(handle, {
      async write(bytes: Buffer, at: number, length: number, position: number) {
        if (position >= room) throw Object.assign(new Error('no space left on device'), {code: 'ENOSPC'})
        return write(bytes, at, Math.min(length, room - position), position)
      },
    })
  }
  syncBuiltinESMExports()
  t.teardown(() => {
    fs.promises.open = open
    syncBuiltinESMExports()
  })
}

test('stored files equal what was sent, and their temporary file is encrypted and then removed', async (t) => {
  const sizes = [100, fileChunkSize - 1, fileChunkSize, fileChunkSize + 1, 5 * fileChunkSize + 7, 200]
  const files = sizes.map((size, at) => buildFile(size, `${at}.txt`))
  let onDisk = Buffer.alloc(0)
  const form = await serveUploadForm(t, async (uploads) => {
    onDisk = Buffer.concat(form.listTemporaryFiles().map((file) => readFileSync(file)))
    return uploads
  })
  t.is((await form.client.upload(path, {}, files)).status, 303)
  t.deepEqual(
    await form.readStoredFiles(),
    files.map(({bytes}) => bytes),
  )
  t.true(onDisk.length >= sizes.reduce((sum, size) => sum + size))
  t.false(onDisk.includes(secret))
  t.deepEqual(form.listTemporaryFiles(), [])
})

once('the temporary file is removed when a file is refused or there are too many files', async (t) => {
  const {client, folder, readStoredFiles} = await serveUploadForm(t)
  t.is((await client.upload(path, {}, [buildFile(100), buildFile(100, 'misnamed.pdf')])).status, 422)
  t.deepEqual(readdirSync(folder), [])
  t.is(
    (
      await client.upload(
        path,
        {},
        Array.from({length: 21}, () => buildFile(100)),
      )
    ).status,
    413,
  )
  t.deepEqual([readdirSync(folder), await readStoredFiles()], [[], []])
})

once('the temporary file is removed when the connection drops during the upload', async (t) => {
  const {listTemporaryFiles, readStoredFiles, startUpload} = await serveUploadForm(t)
  const sending = startUpload(buildFile(2 * fileChunkSize).bytes)
  await waitUntil(() => listTemporaryFiles().some((file) => statSync(file).size > 0))
  sending.destroy()
  await waitUntil(() => listTemporaryFiles().length === 0)
  t.deepEqual(await readStoredFiles(), [])
})

once('a handler can still read its uploads after the connection has dropped', async (t) => {
  const {bytes} = buildFile(2 * fileChunkSize)
  const read = Promise.withResolvers<Buffer[]>()
  const form = await serveUploadForm(t, async (uploads) => {
    sending.destroy()
    await pause(50)
    read.resolve(Array.fromAsync(uploads, ({content}) => readWholeContent(content)))
    return uploads
  })
  const sending = form.startUpload(bytes).end('\r\n--zz--\r\n')
  t.deepEqual(await read.promise, [bytes])
  await waitUntil(() => form.listTemporaryFiles().length === 0)
})

once('an upload removes the temporary file of a crash, and leaves that of a running request', async (t) => {
  const {client, folder} = await serveUploadForm(t)
  mkdirSync(folder)
  for (const [name, minutes] of [
    ['crashed.mukda-upload', 61],
    ['running.mukda-upload', 20],
    ['other.txt', 61],
  ] as const) {
    const written = new Date(Date.now() - minutes * 60_000)
    writeFileSync(join(folder, name), '')
    utimesSync(join(folder, name), written, written)
  }
  await client.upload(path, {}, buildFile(100))
  t.deepEqual(readdirSync(folder).sort(), ['other.txt', 'running.mukda-upload'])
})

test('a full disk refuses the upload, stores nothing and keeps what was typed', async (t) => {
  const {client, folder, readStoredFiles} = await serveUploadForm(t, stripUploadMetadata)
  limitDiskSpace(t, folder, 3 * fileChunkSize)
  const message = translator('th')('refusal.diskFull')
  const arriving = await client.upload(
    path,
    {process: 'พิมพ์ไว้แล้ว'},
    [100, 9 * fileChunkSize, 200].map((size) => buildFile(size)),
  )
  t.deepEqual([arriving.status, arriving.text.includes(message), arriving.text.includes('พิมพ์ไว้แล้ว')], [409, true, true])
  // This file fits on the disk, but its copy without metadata does not.
  const copying = await client.upload(path, {}, buildFile(2 * fileChunkSize))
  t.deepEqual([copying.status, copying.text.includes(message)], [409, true])
  t.deepEqual([readdirSync(folder), await readStoredFiles()], [[], []])
  t.is((await client.upload(path, {}, buildFile(100))).status, 303)
})

once('an upload is stored even if the data folder cannot be written', async (t) => {
  const {client, folder, readStoredFiles} = await serveUploadForm(t)
  // A file in place of the data folder cannot be written into, even by a user who ignores permissions.
  rmSync(dirname(folder), {recursive: true})
  writeFileSync(dirname(folder), '')
  const file = buildFile(100)
  t.is((await client.upload(path, {}, file)).status, 303)
  t.deepEqual(await readStoredFiles(), [file.bytes])
})
