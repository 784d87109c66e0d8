import {readdirSync, readFileSync, statSync, utimesSync, writeFileSync} from 'node:fs'
import {writeFile} from 'node:fs/promises'
import {join} from 'node:path'
import {mock} from 'node:test'
import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {createNumberedFile, newId, removeIdleTemporaryFiles, replaceFile} from '#lib'
import {tempFolder} from '../support/system/folder.ts'

test('a file is replaced only by a complete write, and a failed write leaves the old file and no temporary file', async (t) => {
  const folder = tempFolder(t)
  const file = join(folder, 'file')
  writeFileSync(file, 'old')
  await t.throwsAsync(
    replaceFile(file, (path) => writeFile(path, 'half').then(() => Promise.reject(new Error('full')))),
  )
  t.deepEqual([readdirSync(folder), readFileSync(file, 'utf8')], [['file'], 'old'])
  await replaceFile(file, (path) => writeFile(path, 'new'))
  t.is(readFileSync(file, 'utf8'), 'new')
})

test('concurrent calls to createNumberedFile each create a file with a different number', async (t) => {
  const folder = tempFolder(t)
  const pathFor = (number: number) => join(folder, String(number))
  const written = await Promise.all(
    ['a', 'b', 'c'].map((text) => createNumberedFile(pathFor, (path) => writeFile(path, text).then(() => ({text})))),
  )
  t.deepEqual(readdirSync(folder).sort(), ['1', '2', '3'])
  for (const {file, text} of written) t.is(readFileSync(file, 'utf8'), text)
})

test('only Mukda’s own stale temporary files are deleted', async (t) => {
  const folder = tempFolder(t)
  const abandoned = `.mukda-${newId()}.unfinished`
  const inUse = `.mukda-${newId()}.unfinished`
  for (const name of [abandoned, inUse, 'other.unfinished']) writeFileSync(join(folder, name), 'text')
  for (const name of [abandoned, 'other.unfinished']) utimesSync(join(folder, name), 1, 1)
  await replaceFile(join(folder, 'file'), (path) => writeFile(path, 'new'))
  t.deepEqual(readdirSync(folder).sort(), [inUse, 'file', 'other.unfinished'])
})

test('a temporary file that is only being read does not count as idle', async (t) => {
  const folder = tempFolder(t)
  mock.timers.enable({apis: ['setInterval']})
  t.teardown(() => mock.timers.reset())
  await replaceFile(join(folder, 'file'), async (path) => {
    writeFileSync(path, 'new')
    utimesSync(path, 1, 1)
    mock.timers.tick(10_000)
    for (let attempt = 0; attempt < 500 && statSync(path).mtimeMs === 1000; attempt++) await pause(10)
    await removeIdleTemporaryFiles(folder)
  })
  t.deepEqual(readdirSync(folder), ['file'])
})
