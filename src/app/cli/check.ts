import {checkAll} from '#modules/compliance'
import {answer, type Command, type Exit, printError, readArgs, readDay, t, WrongUse, withDeps} from './command.ts'

export const check: Command = {
  usage: {'check [--as-of DAY] [--rule ID] [--full]': 'check'},
  run(args) {
    const {positionals, values} = readArgs(args, {
      'as-of': {type: 'string'},
      rule: {type: 'string'},
      full: {type: 'boolean'},
    })
    if (positionals.length > 0) throw new WrongUse('tooMany', {said: positionals.join(' ')})
    const asOf = readDay('--as-of', values['as-of'])
    const {rule, full} = values
    return withDeps<Exit>(async (deps, caller) => {
      const found = await checkAll(deps, {
        caller,
        ...(asOf ? {asOf} : {}),
        ...(rule ? {rule} : {}),
        full: full === true,
      })
      const {outcomes, missed} = found
      const counts = {...outcomes, breached: outcomes.breached - missed, missed}
      answer(values.json, found, () =>
        Object.entries(counts).map(([outcome, count]) => `${t(`outcome.${outcome}`)}: ${count}`),
      )
      if (!found.standing) printError(t('compliance.check.apart', {day: found.asOf}))
      return found.outcomes.breached > 0 ? 1 : 0
    })
  },
}
