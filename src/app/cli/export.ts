import {writeFile} from 'node:fs/promises'
import {exportOfficials} from '#modules/personnel'
import {type Command, type ExitCode, printResult, readArgs, readDateOption, t, UsageError, withDeps} from './command.ts'
import {assertFileMayBeOverwritten, validateInstallationAndOutputFile} from './output-file.ts'

export const exportCommand: Command = {
  usage: {'export officials FILE.xlsx [--as-of DAY]': 'export'},
  async run(args) {
    const {positionals, values} = readArgs(args, {'as-of': {type: 'string'}})
    const [what, file, ...rest] = positionals
    if (what === undefined) throw new UsageError('incomplete', {command: 'export'})
    if (what !== 'officials') throw new UsageError('noCommand', {name: `export ${what}`})
    if (!file?.toLowerCase().endsWith('.xlsx')) throw new UsageError('notXlsx')
    if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
    const input = readDateOption('--as-of', values['as-of'])
    await validateInstallationAndOutputFile(file)
    return withDeps<ExitCode>(async (deps, caller) => {
      const day = input ?? deps.clock.today()
      const {count, bytes} = await exportOfficials(deps, caller, {asOf: day})
      await assertFileMayBeOverwritten(file, async () => count > 0, 'cli.notReplaced.officials')
      // Written in place, so that an existing file keeps the owner and permissions that its readers rely on.
      await writeFile(file, bytes, {mode: 0o600})
      printResult(values.json, {file, asOf: day, officials: count}, () => [t('import.export.done', {count, day, file})])
      return 0
    })
  },
}
