import {doctor as examine, needsAttention} from '#services/health'
import {answer, type Command, type Exit, lang, readArgs, withoutUpgrade} from './command.ts'

export const doctor: Command = {
  usage: {doctor: 'doctor'},
  run(args) {
    const {values} = readArgs(args, {})
    return withoutUpgrade<Exit>(async (deps) => {
      const checks = await examine(deps, lang)
      answer(values.json, checks, () =>
        checks.map(({ok, pending, name, message}) => `${ok ? '✓' : pending ? '–' : '✗'} ${name}: ${message}`),
      )
      return checks.some(needsAttention) ? 1 : 0
    })
  },
}
