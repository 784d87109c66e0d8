import {doctor as examine} from '#services/health'
import {answer, type Command, type Exit, lang, readArgs, withDeps} from './command.ts'

export const doctor: Command = {
  usage: {doctor: 'doctor'},
  run(args) {
    const {values} = readArgs(args, {})
    return withDeps<Exit>(async (deps) => {
      const checks = await examine(deps, lang)
      answer(values.json, checks, () => checks.map(({ok, name, message}) => `${ok ? '✓' : '✗'} ${name}: ${message}`))
      return checks.every(({ok}) => ok) ? 0 : 1
    })
  },
}
