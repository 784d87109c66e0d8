import {mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {calculateDemoFingerprint, resetDemoData} from '#app/demo-copy.ts'

function folderFor(t: ExecutionContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-demo-'))
  t.teardown(() => rmSync(folder, {recursive: true}))
  return folder
}

const writing = (text: string) => async (folder: string) => {
  for (const file of ['mukda.db', 'secret']) writeFileSync(join(folder, file), text)
}

const contentOf = (folder: string) => ['mukda.db', 'secret'].map((file) => readFileSync(join(folder, file), 'utf8'))

test('a second demo start reuses the prepared copy and discards the changes of the first run', async (t) => {
  const folder = folderFor(t)
  await resetDemoData(folder, 'one', writing('first'))
  await writing('used')(folder)
  writeFileSync(join(folder, 'mukda.db-wal'), 'used')
  await resetDemoData(folder, 'one', writing('second'))
  t.deepEqual(contentOf(folder), ['first', 'first'])
  t.deepEqual(readdirSync(folder).sort(), ['mukda.db', 'prepared', 'secret'])
})

test('cached demo data that is incomplete or has an outdated cache key is deleted and rebuilt', async (t) => {
  const folder = folderFor(t)
  await resetDemoData(folder, 'one', writing('first'))
  const interrupted = async (into: string) => {
    await writing('half')(into)
    throw new Error('interrupted')
  }
  await t.throwsAsync(resetDemoData(folder, 'two', interrupted))
  await resetDemoData(folder, 'two', writing('whole'))
  t.deepEqual(contentOf(folder), ['whole', 'whole'])
  t.deepEqual(readdirSync(join(folder, 'prepared')), ['two'])
})

test('the cache key of the demo data changes when the date or any source file changes', (t) => {
  const root = folderFor(t)
  const folders = ['src', 'migrations', 'rules', 'views']
  for (const folder of folders) mkdirSync(join(root, folder, 'inner'), {recursive: true})
  const files = ['package.json', ...folders.map((folder) => join(folder, 'inner', 'file'))]
  for (const file of files) writeFileSync(join(root, file), 'a')
  const seen = new Set(['2027-01-15', '2027-01-15', '2027-01-16'].map((day) => calculateDemoFingerprint(root, day)))
  for (const file of files) {
    writeFileSync(join(root, file), 'b')
    seen.add(calculateDemoFingerprint(root, '2027-01-15'))
  }
  t.is(seen.size, 2 + files.length)
})
