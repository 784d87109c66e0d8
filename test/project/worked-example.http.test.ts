import {execFileSync} from 'node:child_process'
import {cpSync, mkdirSync, symlinkSync, writeFileSync} from 'node:fs'
import {dirname, join, resolve} from 'node:path'
import test from 'ava'
import {readText} from '#lib'
import {onceOf} from '../support/database.ts'
import {tempFolder} from '../support/system/folder.ts'

const guide = readText('docs/developing/adding.md')
/** The files whose full content the guide shows, with their paths. */
const shown = [...guide.matchAll(/^`([^`\n]+)`[^`]*?(?:`[^`\n]+`[^`]*?)?:\n\n```(?:ts|json)\n(.*?)^```$/gms)].map(
  ([, path = '', text = '']) => ({path: path.replace('NNNN', '9000'), text}),
)

onceOf(test)('the worked example of a new record type in adding.md works exactly as written', (t) => {
  const files = shown.filter(({path}) => path.includes('lesson'))
  t.is(files.length, 4)
  // Count the lines of code that the example needs. The guide shows only the Thai messages file, so that file is
  // counted twice to allow for the English one. Four more lines register the example in the module's index and routes.
  const counted = [...files, ...files.filter(({path}) => path.endsWith('.json'))]
  const lines = counted.flatMap(({text}) => text.split('\n').filter(Boolean)).length + 4
  t.true(lines <= 126, `${lines} lines`)
  const copy = tempFolder(t)
  for (const folder of ['src', 'views', 'migrations', 'rules', 'test', 'package.json'])
    cpSync(folder, join(copy, folder), {recursive: true})
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'), 'junction')
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(copy, path)), {recursive: true})
    writeFileSync(join(copy, path), text)
  }
  for (const {path, text} of files) write(path, text)
  const th = files.find(({path}) => path.endsWith('lesson.json'))
  write('src/modules/quality/messages/en/lesson.json', th?.text ?? '')
  const index = readText('src/modules/quality/index.ts')
  const more = index.replace(/records: \{/, '$& ...lessons.record, ')
  t.not(more, index)
  write('src/modules/quality/index.ts', `import {lessons} from './lesson/lesson.ts'\n${more}`)
  const routes = readText('src/modules/quality/routes.ts').replace(
    '(router, deps) => {',
    '$& lessonRoutes(router, deps)',
  )
  write('src/modules/quality/routes.ts', `import {lessonRoutes} from './lesson/lesson.routes.ts'\n${routes}`)
  const walked = execFileSync(process.execPath, ['test/project/lesson-walk.ts'], {
    cwd: copy,
    encoding: 'utf8',
    env: {...process.env, NODE_ENV: 'test', NODE_COMPILE_CACHE: ''},
  })
  t.deepEqual(JSON.parse(walked), {
    strangers: [404, 403, 404],
    refused: 422,
    added: 303,
    changed: 303,
    late: 409,
    page: true,
    withdrawal: {statuses: [422, 303, 409], listed: 0, reasons: [true, true]},
    exported: [
      ['บทเรียน', 'วันที่'],
      ['ดูใบเสร็จก่อนเสมอ', {date: '2026-12-01'}],
    ],
    pages: [50, 1, '1 ธ.ค. 2569', {more: true, first: '/audit/quality/lessons', next: null}],
    history: [
      ['แก้ไขบทเรียน', 'เรื่อง: ดูใบเสร็จก่อน → ดูใบเสร็จก่อนเสมอ'],
      ['เพิ่มบทเรียน', 'เรื่อง: null → ดูใบเสร็จก่อน', 'รายละเอียด: null → ทุกครั้ง', 'วันที่: null → 1 ธันวาคม พ.ศ. 2569'],
    ],
  })
})
