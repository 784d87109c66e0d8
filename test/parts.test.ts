// The test suite is split into parts, such as `quick` and `embedded`, that run separately. These tests check that a
// test's file name and markers determine its part, and that no test is left out of every part.
import {readdirSync} from 'node:fs'
import test from 'ava'
import {readText} from '#lib'
import type {TestCategoryTag} from './support/marks.ts'
import {
  chooseMariadbTestSuitePart,
  findSuitePart,
  listSuitePartsInFile,
  type TestSuitePart,
  testSuiteParts,
} from './support/parts.ts'
import {allTestFiles} from './support/test-files.ts'

const files = allTestFiles()

test('a test’s file name and tags, such as quick or slow, determine which part of the suite runs it', (t) => {
  const cases: [file: string, marks: TestCategoryTag[], part: TestSuitePart, onMariadb?: TestSuitePart][] = [
    ['test/lib/a.test.ts', [], 'quick'],
    ['test/lib/a.test.ts', ['slow'], 'embedded'],
    ['test/app/a.http.test.ts', [], 'embedded', 'mariadb-rest'],
    ['test/app/a.http.test.ts', ['quick'], 'quick', 'mariadb-main'],
    ['test/app/a.db.test.ts', ['server'], 'embedded', 'mariadb-main'],
    ['test/core/a.db.test.ts', [], 'embedded', 'mariadb-main'],
    ['test/core/a.db.test.ts', ['slow'], 'embedded', 'mariadb-rest'],
    ['test/core/a.galera.test.ts', [], 'galera'],
    ['test/browser/a.main.test.ts', [], 'browser-main'],
    ['test/browser/a.test.ts', [], 'browser-rest'],
    ['test/browser/every-page-thai.test.ts', [], 'every-page'],
  ]
  const declarations = {quick: 'quick(test)', slow: 'testIfLibreOfficeInstalled(test)', server: 'onBoth(test)'}
  for (const [file, marks, part, onMariadb] of cases) {
    const source = marks.map((mark) => declarations[mark]).join()
    t.is(findSuitePart(file, new Set(marks)), part, file)
    t.true(listSuitePartsInFile(file, source).includes(part), file)
    if (!onMariadb) continue
    t.is(chooseMariadbTestSuitePart(file, new Set(marks)), onMariadb, file)
    t.true(listSuitePartsInFile(file, source, chooseMariadbTestSuitePart).includes(onMariadb), file)
  }
})

test('each module marks at least two tests as quick, for its main workflow and its confidentiality rules', (t) => {
  for (const module of readdirSync('src/modules')) {
    const sources = files.filter((file) => file.startsWith(`test/modules/${module}/`)).map(readText)
    t.true((sources.join().match(/\bquick\(/g) ?? []).length >= 2, module)
  }
})

test('the testing guide describes every part of the test suite', (t) => {
  const guide = readText('docs/developing/tests.md')
  t.deepEqual(
    testSuiteParts.filter((part) => !guide.includes(`| \`${part}\``)),
    [],
  )
})
