import {verifyTrail} from '#services/history'
import {answer, type Command, type Exit, readArgs, t, WrongUse, withDeps} from './command.ts'

export const trail: Command = {
  usage: {'trail verify': 'verify'},
  run([verb, ...args]) {
    const {values} = readArgs(args, {})
    if (verb !== 'verify') throw new WrongUse('incomplete', {command: 'trail'})
    return withDeps<Exit>(async ({db, modules}) => {
      const found = await verifyTrail(db, modules)
      // nothing is sealed; the field stays for programs that read it
      answer(values.json, {...found, seals: 0}, () => [
        t('cli.verified', {events: found.events, problems: found.problems.length}),
        ...found.problems.map(
          ({event, problem, record}) => `  ${record ? `${record} ` : ''}${event}: ${t(`trail.problem.${problem}`)}`,
        ),
      ])
      return found.ok ? 0 : 1
    })
  },
}
