import {type CheckStatus, doctor as examine, needsAttention, statusOfCheck} from '#services/health'
import {answer, type Command, type Exit, lang, readArgs, withoutUpgrade} from './command.ts'

const symbols: Record<CheckStatus, string> = {ok: '✓', warning: '!', unchecked: '?', pending: '–', fault: '✗'}

export const doctor: Command = {
  usage: {doctor: 'doctor'},
  run(args) {
    const {values} = readArgs(args, {})
    return withoutUpgrade<Exit>(async (deps) => {
      const checks = await examine(deps, lang)
      answer(values.json, checks, () =>
        checks.map((check) => `${symbols[statusOfCheck(check)]} ${check.name}: ${check.message}`),
      )
      return checks.some(needsAttention) ? 1 : 0
    })
  },
}
