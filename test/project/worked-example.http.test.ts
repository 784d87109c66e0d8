import {execFileSync} from 'node:child_process'
import {cpSync, mkdirSync, symlinkSync, writeFileSync} from 'node:fs'
import {dirname, join, resolve} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {readText} from '#lib'
import {onceOf} from '../support/database.ts'
import {tempFolder} from '../support/system/folder.ts'

const guide = readText('docs/developing/adding.md')
/** The files whose full content the guide shows, with their paths. */
const shown = [...guide.matchAll(/^`([^`\n]+)`[^`]*?(?:`[^`\n]+`[^`]*?)?:\n\n```(?:ts|json|hbs)\n(.*?)^```$/gms)].map(
  ([, path = '', text = '']) => ({path: path.replace('NNNN', '9000'), text}),
)

/** Copies the program, and writes files of the guide into the copy. A file of Thai messages stands in for the English one. */
function addToCopy(t: ExecutionContext, files: typeof shown) {
  const copy = tempFolder(t)
  for (const folder of ['src', 'views', 'migrations', 'rules', 'test', 'package.json'])
    cpSync(folder, join(copy, folder), {recursive: true})
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'), 'junction')
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(copy, path)), {recursive: true})
    writeFileSync(join(copy, path), text)
  }
  for (const {path, text} of files) for (const each of [path, path.replace('/th/', '/en/')]) write(each, text)
  return {copy, write}
}

const walk = (copy: string, script: string) =>
  JSON.parse(
    execFileSync(process.execPath, [script], {
      cwd: copy,
      encoding: 'utf8',
      env: {...process.env, NODE_ENV: 'test', NODE_COMPILE_CACHE: ''},
    }),
  )

onceOf(test)('the worked example of a new record type in adding.md works exactly as written', (t) => {
  const files = shown.filter(({path}) => path.includes('lesson') && !path.includes('circular'))
  t.is(files.length, 4)
  // Count the lines of code that the example needs. The guide shows only the Thai messages file, so that file is
  // counted twice to allow for the English one. Four more lines register the example in the module's index and routes.
  const counted = [...files, ...files.filter(({path}) => path.endsWith('.json'))]
  const lines = counted.flatMap(({text}) => text.split('\n').filter(Boolean)).length + 4
  t.true(lines <= 128, `${lines} lines`)
  const {copy, write} = addToCopy(t, files)
  const index = readText('src/modules/quality/index.ts')
  const more = index.replace(/records: \{/, '$& ...lessons.record, ')
  t.not(more, index)
  write('src/modules/quality/index.ts', `import {lessons} from './lesson/lesson.ts'\n${more}`)
  const routes = readText('src/modules/quality/routes.ts').replace(
    '(router, deps) => {',
    '$& lessonRoutes(router, deps)',
  )
  write('src/modules/quality/routes.ts', `import {lessonRoutes} from './lesson/lesson.routes.ts'\n${routes}`)
  t.deepEqual(walk(copy, 'test/project/lesson-walk.ts'), {
    strangers: [404, 403, 404],
    refused: 422,
    added: 303,
    changed: 303,
    late: 409,
    page: true,
    withdrawal: {statuses: [422, 303, 409], listed: 0, reasons: [true, true]},
    exported: [
      ['เรื่อง', 'วันที่'],
      ['ดูใบเสร็จก่อนเสมอ', {date: '2026-12-01'}],
    ],
    pages: [50, 1, '1 ธ.ค. 2569', null],
    history: [
      ['แก้ไขบทเรียน', 'เรื่อง: ดูใบเสร็จก่อน → ดูใบเสร็จก่อนเสมอ'],
      ['เพิ่มบทเรียน', 'เรื่อง: null → ดูใบเสร็จก่อน', 'รายละเอียด: null → ทุกครั้ง', 'วันที่: null → 1 ธันวาคม พ.ศ. 2569'],
    ],
  })
})

onceOf(test)('the worked example of a signed document in adding.md has under 150 lines, and works as written', (t) => {
  const declaration = /```ts\n('lesson-circular'.*?)```/s.exec(guide)?.[1] ?? ''
  const own = shown.filter(({path}) => path.includes('circular'))
  t.is(own.length, 4)
  const counted = [...own, ...own.filter(({path}) => path.endsWith('.json')), {text: declaration}]
  t.true(counted.flatMap(({text}) => text.split('\n')).length < 150)

  const {copy, write} = addToCopy(
    t,
    shown.filter(({path}) => /lesson|circular/.test(path)),
  )
  const index = readText('src/modules/quality/index.ts')
    .replace(/records: \{/, '$& ...lessons.record, ')
    .replace(/documents: \{/, `$& ${declaration}`)
  write('src/modules/quality/index.ts', `import {lessons} from './lesson/lesson.ts'\n${index}`)
  const calls = '$& lessonRoutes(router, deps); circularRoutes(router, deps)'
  const routes = readText('src/modules/quality/routes.ts').replace('(router, deps) => {', calls)
  const imports = ['lesson', 'circular'].map((name) => `import {${name}Routes} from './lesson/${name}.routes.ts'\n`)
  write('src/modules/quality/routes.ts', imports.join('') + routes)
  t.deepEqual(walk(copy, 'test/project/circular-walk.ts'), {
    stranger: 404,
    draftNamesGovernor: true,
    offered: [true],
    issued: 303,
    printed: {number: true, text: true, scan: 200},
    word: 200,
    signatures: [{paperNumber: 'มห 0017/ว 1', doneOn: '2026-12-01', capacity: 'holder', isGovernor: true}],
    corrected: {status: 303, number: true},
  })
})
