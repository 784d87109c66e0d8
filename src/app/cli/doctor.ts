import {type HealthCheckStatus, needsAttention, runHealthChecks, statusOfCheck} from '#services/health'
import {type Command, type ExitCode, lang, printResult, readArgs, withUnmigratedDeps} from './command.ts'

const symbols: Record<HealthCheckStatus, string> = {ok: '✓', warning: '!', unchecked: '?', pending: '–', fault: '✗'}

export const doctorCommand: Command = {
  usage: {doctor: 'doctor'},
  run(args) {
    const {values} = readArgs(args, {})
    return withUnmigratedDeps<ExitCode>(async (deps) => {
      const checks = await runHealthChecks(deps, lang)
      printResult(values.json, checks, () =>
        checks.map((check) => `${symbols[statusOfCheck(check)]} ${check.name}: ${check.message}`),
      )
      return checks.some(needsAttention) ? 1 : 0
    })
  },
}
