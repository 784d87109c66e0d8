import {runComplianceCheck} from '#modules/compliance'
import {
  type Command,
  type ExitCode,
  printError,
  printResult,
  readArgs,
  readDateOption,
  t,
  UsageError,
  withDeps,
} from './command.ts'

export const checkCommand: Command = {
  usage: {'check [--as-of DAY] [--rule ID] [--full]': 'check'},
  run(args) {
    const {positionals, values} = readArgs(args, {
      'as-of': {type: 'string'},
      rule: {type: 'string'},
      full: {type: 'boolean'},
    })
    if (positionals.length > 0) throw new UsageError('tooMany', {said: positionals.join(' ')})
    const asOf = readDateOption('--as-of', values['as-of'])
    const {rule, full} = values
    return withDeps<ExitCode>(async (deps, caller) => {
      const found = await runComplianceCheck(deps, {
        caller,
        ...(asOf ? {asOf} : {}),
        ...(rule ? {rule} : {}),
        full: full === true,
      })
      const {outcomes, missed} = found
      const counts = {...outcomes, breached: outcomes.breached - missed, missed}
      printResult(values.json, found, () =>
        Object.entries(counts).map(([outcome, count]) => `${t(`outcome.${outcome}`)}: ${count}`),
      )
      if (!found.standing) printError(t('compliance.check.apart', {day: found.asOf}))
      return found.outcomes.breached > 0 ? 1 : 0
    })
  },
}
