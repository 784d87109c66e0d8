import {readdirSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {readText} from '#lib'
import {tempFolder} from '../support/system/folder.ts'
import {type FileInPart, readFailedFiles, rememberFailedFiles} from './failed-files.ts'
import {parseAvaOutput} from './outcome.ts'
import {findMariadbSuitePart, findSuitePart, type TestSuitePart, testSuiteParts, withoutTestEnding} from './parts.ts'
import {allTestFiles, matchesTestSelector} from './test-files.ts'

const files = allTestFiles()

test('a test’s file name determines which parts of the suite run it', (t) => {
  const cases: [file: string, part: TestSuitePart, onMariadb?: TestSuitePart][] = [
    ['test/lib/a.test.ts', 'quick'],
    ['test/lib/a.slow.test.ts', 'slow'],
    ['test/app/a.http.test.ts', 'embedded', 'mariadb-rest'],
    ['test/modules/audit/a.http.test.ts', 'modules', 'mariadb-rest'],
    ['test/modules/audit/a.main.http.test.ts', 'quick', 'mariadb-main'],
    ['test/core/a.server.db.test.ts', 'embedded', 'mariadb-main'],
    ['test/core/a.slow.db.test.ts', 'slow', 'mariadb-rest'],
    ['test/core/a.galera.test.ts', 'galera'],
    ['test/browser/a.main.test.ts', 'browser-main'],
    ['test/browser/a.test.ts', 'browser-rest'],
  ]
  for (const [file, part, onMariadb] of cases)
    t.deepEqual(
      [findSuitePart(file), findMariadbSuitePart(file), matchesTestSelector(file, 'a')],
      [part, onMariadb, true],
      file,
    )
  t.is(findSuitePart('test/browser/every-page-thai.test.ts'), 'every-page')
})

test('no file name has a misspelt or misplaced tier, which would put the file into another part', (t) => {
  t.deepEqual(
    files.filter((file) => withoutTestEnding(file).includes('.')),
    [],
  )
})

test('`npm test` has a whole workflow of each module', (t) => {
  const hasWorkflow = (module: string) =>
    files.some((file) => file.startsWith(`test/modules/${module}/`) && file.endsWith('.main.http.test.ts'))
  t.deepEqual(
    readdirSync('src/modules').filter((module) => !hasWorkflow(module)),
    [],
  )
})

test('the testing guide describes every part of the test suite', (t) => {
  const guide = readText('docs/developing/tests.md')
  t.deepEqual(
    testSuiteParts.filter((part) => !guide.includes(`| \`${part}\``)),
    [],
  )
})

test('a failed test names its file, and a failure outside the tests names none', (t) => {
  const passed = '  ✔ lib/a.test.ts › adds\n'
  const failed = '  ✘ [fail]: app/b.db.test.ts › saves Error thrown in test\n'
  const filesOf = (out: string, code: number) => parseAvaOutput('process', out, code).failedFiles
  t.deepEqual(filesOf(passed, 0), [])
  t.deepEqual(filesOf(passed + failed, 1), ['test/app/b.db.test.ts'])
  t.is(filesOf(passed, 1), undefined)
  t.is(filesOf(`${failed}  ✘ Timed out while running tests\n`, 1), undefined)
})

test('a failed file is remembered until it passes in the same part, or no longer exists', (t) => {
  const list = join(tempFolder(t), 'failed.json')
  const [one = '', other = ''] = files
  const onMariadb: FileInPart = {file: one, part: 'mariadb-main'}
  t.deepEqual(readFailedFiles(list), [])
  rememberFailedFiles([onMariadb, {file: other, part: 'mariadb-main'}], [one], list)
  rememberFailedFiles([{file: one, part: 'embedded'}], [], list)
  t.deepEqual(readFailedFiles(list), [onMariadb])
  rememberFailedFiles([onMariadb], [], list)
  t.deepEqual(readFailedFiles(list), [])
  writeFileSync(list, JSON.stringify([{file: 'test/renamed.test.ts', part: 'quick'}]))
  t.deepEqual(readFailedFiles(list), [])
})
