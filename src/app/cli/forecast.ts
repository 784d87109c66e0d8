import {calculateBreachForecast} from '#modules/compliance'
import {addYears} from '#thai'
import {type Command, type ExitCode, printResult, readArgs, readDateOption, t, UsageError, withDeps} from './command.ts'

/** The longest forecast period. It covers the least frequent duty, which recurs every five years. */
const maxForecastYears = 10

export const forecastCommand: Command = {
  usage: {'forecast --until DAY [--as-of DAY]': 'forecast'},
  run(args) {
    const {positionals, values} = readArgs(args, {until: {type: 'string'}, 'as-of': {type: 'string'}})
    if (positionals.length > 0) throw new UsageError('tooMany', {said: positionals.join(' ')})
    const until = readDateOption('--until', values.until)
    const from = readDateOption('--as-of', values['as-of'])
    if (!until) throw new UsageError('incomplete', {command: 'forecast'})
    return withDeps<ExitCode>(async (deps, caller) => {
      const asOf = from ?? deps.clock.today()
      if (until < asOf || until > addYears(asOf, maxForecastYears))
        throw new UsageError('until', {option: '--until', asOf})
      const found = await calculateBreachForecast(deps, until, {asOf, caller})
      const breaches = found.map(({ruleId, subject, subjectId, breachedOn, missed}) => ({
        rule: ruleId,
        subject,
        subjectId,
        breachedOn,
        missed: missed === 1,
      }))
      printResult(values.json, {asOf, until, breaches, withoutSecrets: true}, () => [
        t('forecast.sentence', {until, total: found.length, missed: found.filter(({missed}) => missed).length}),
        ...found.map(({breachedOn, ruleId, label}) => `${breachedOn}  ${ruleId}  ${label}`),
        t('forecast.withoutSecrets'),
      ])
      return 0
    })
  },
}
