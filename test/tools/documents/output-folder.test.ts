import {readdirSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {tempFolder} from '../../support/system/folder.ts'
import {replaceGeneratedFiles} from './output-folder.ts'

const write = (folder: string, files: Record<string, string>) =>
  replaceGeneratedFiles(folder, new Map(Object.entries(files)))

function contents(folder: string) {
  const names = readdirSync(folder).filter((name) => !name.startsWith('.'))
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]))
}

test('generating the sample documents again replaces the previously generated files and leaves unrelated files alone', (t) => {
  const folder = tempFolder(t)
  writeFileSync(join(folder, 'notes.txt'), 'mine')
  write(folder, {'a.txt': 'first', 'b.txt': 'first'})
  t.deepEqual(write(folder, {'a.txt': 'second'}), [])
  t.deepEqual(contents(folder), {'a.txt': 'second', 'notes.txt': 'mine'})
})

test('nothing is written if that would overwrite a file that someone else edited or created', (t) => {
  const folder = tempFolder(t)
  write(folder, {'a.txt': 'first', 'b.txt': 'first'})
  for (const name of ['b.txt', 'index.html']) writeFileSync(join(folder, name), 'mine')
  t.deepEqual(write(folder, {'a.txt': 'second', 'b.txt': 'second', 'index.html': 'second'}), ['b.txt', 'index.html'])
  t.deepEqual(contents(folder), {'a.txt': 'first', 'b.txt': 'mine', 'index.html': 'mine'})
})
