import {confirmSystemDate} from '#services/health'
import {type Command, type ExitCode, printResult, readArgs, readDateOption, t, UsageError, withDeps} from './command.ts'

export const clockCommand: Command = {
  usage: {'clock confirm YYYY-MM-DD': 'clock'},
  run([verb, ...args]) {
    const {positionals, values} = readArgs(args, {})
    const [typed, ...rest] = positionals
    const day = verb === 'confirm' ? readDateOption('clock confirm', typed) : null
    if (day === null) throw new UsageError('incomplete', {command: 'clock'})
    if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
    return withDeps<ExitCode>(async (deps, caller) => {
      await confirmSystemDate(deps, caller, day)
      printResult(values.json, {day}, () => [t('health.form.clock.said')])
      return 0
    })
  },
}
