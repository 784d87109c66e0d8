// Commands that write a file must never overwrite a good file with empty or older data.
import {cpSync, readdirSync, readFileSync} from 'node:fs'
import {join, resolve} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {emptyDatabaseUrl, onceOf} from '../support/database.ts'
import {setUpCommandLineRunner} from '../support/system/command-line.ts'
import {tempFolder} from '../support/system/folder.ts'

const historyCommands = [['backup'], ['trail', 'seal'], ['trail', 'export']]
const allCommands = [...historyCommands, ['export', 'officials']]

/**
 * Sets up a seeded installation and helpers that run commands from a chosen folder. `DATA_DIR` and `DATABASE_URL` are
 * empty, so the working folder decides which installation a command uses.
 */
async function office(t: ExecutionContext) {
  const [otherFolder, files] = [tempFolder(t), tempFolder(t)]
  const {runIn, folder} = await setUpCommandLineRunner(t, {DATA_DIR: '', DATABASE_URL: '', MUKDA_LANG: 'en'})
  const fileOf = (command: string[]) => join(files, `${command.join('-')}.xlsx`)
  const writeIn = (cwd: string, command: string[]) => runIn(cwd, ...command, fileOf(command))
  const contents = () => readdirSync(files).map((name) => readFileSync(join(files, name), 'base64'))
  await runIn(folder, 'seed')
  return {runIn, writeIn, contents, folder, otherFolder}
}

onceOf(test)(
  'a command that is run from the wrong folder neither creates a database nor overwrites its output file',
  async (t) => {
    const {runIn, writeIn, contents, folder, otherFolder} = await office(t)
    await runIn(folder, 'import', 'officials', resolve('src/example/data/officials-mukdahan.xlsx'))
    for (const command of allCommands) t.is((await writeIn(folder, command)).code, 0)
    const before = contents()
    for (const command of allCommands) {
      const {code, err} = await writeIn(otherFolder, command)
      t.is(code, 2)
      t.regex(err, /No Mukda database was found/)
    }
    t.deepEqual(readdirSync(otherFolder), [])

    // Simulate a user who accidentally created an empty installation in another folder. Commands run there must not
    // overwrite the existing files.
    await runIn(otherFolder, 'migrate')
    for (const command of allCommands) {
      const {code, err} = await writeIn(otherFolder, command)
      t.is(code, 1)
      t.regex(err, /was not overwritten/)
    }
    t.deepEqual(contents(), before)

    await runIn(folder, 'account', 'add', 'clerk', '--called', 'ธุรการ')
    for (const command of allCommands) {
      const {code, err} = await writeIn(folder, command)
      // On a slow machine a command also prints its progress, in lines that end with a percentage.
      t.deepEqual({code, err: err.replace(/^.*\d%\n/gm, '')}, {code: 0, err: ''})
    }
    t.notDeepEqual(contents(), before)
  },
)

onceOf(test)(
  'a file with newer data is not overwritten with older data, and no command overwrites the key file',
  async (t) => {
    const {runIn, writeIn, contents, folder, otherFolder} = await office(t)
    cpSync(folder, otherFolder, {recursive: true})
    await runIn(folder, 'account', 'add', 'clerk', '--called', 'ธุรการ')
    for (const command of historyCommands) t.is((await writeIn(folder, command)).code, 0)
    const before = contents()
    for (const command of historyCommands) {
      t.regex((await writeIn(otherFolder, command)).err, /was not overwritten/)
      t.regex((await runIn(folder, ...command, 'data/secret')).err, /was not overwritten/)
    }
    t.deepEqual(contents(), before)
  },
)

test('a database without tables is not backed up', async (t) => {
  const {runIn, folder} = await setUpCommandLineRunner(t, {DATABASE_URL: await emptyDatabaseUrl()})
  t.is((await runIn(folder, 'backup', 'office.backup')).code, 2)
  t.deepEqual(readdirSync(folder), [])
  await runIn(folder, 'migrate')
  for (const attempt of ['first', 'second', 'third']) {
    const {code, err} = await runIn(folder, 'backup', 'office.backup')
    t.is(code, 0, attempt)
    t.regex(err, /ยังไม่มีบัญชีผู้ใช้/)
  }
})
