import {confirmDate} from '#services/health'
import {answer, type Command, type Exit, readArgs, readDay, t, WrongUse, withDeps} from './command.ts'

export const clock: Command = {
  usage: {'clock confirm YYYY-MM-DD': 'clock'},
  run([verb, ...args]) {
    const {positionals, values} = readArgs(args, {})
    const [typed, ...rest] = positionals
    const day = verb === 'confirm' ? readDay('clock confirm', typed) : null
    if (day === null) throw new WrongUse('incomplete', {command: 'clock'})
    if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
    return withDeps<Exit>(async (deps, caller) => {
      await confirmDate(deps, caller, day)
      answer(values.json, {day}, () => [t('health.form.clock.said')])
      return 0
    })
  },
}
