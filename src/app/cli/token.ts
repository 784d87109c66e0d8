import {transact} from '#core'
import {accountIdOf} from '#services/accounts'
import {areasOf, makeToken, tokenFields, usualLastDay} from '#services/api'
import {parseFields} from '#web'
import {modules} from '../modules.ts'
import {answer, type Command, type Exit, printError, readArgs, readDay, t, WrongUse, withDeps} from './command.ts'

export const token: Command = {
  usage: {'token add ACCOUNT --name "NAME" --areas AREA,AREA [--write] [--until DAY]': 'tokenAdd'},
  async run(args) {
    const text = {type: 'string'} as const
    const {positionals, values} = readArgs(args, {name: text, areas: text, until: text, write: {type: 'boolean'}})
    const [verb, account, ...more] = positionals
    if (verb !== 'add' || !account || !values.name) throw new WrongUse('incomplete', {command: 'token'})
    if (more.length > 0) throw new WrongUse('tooMany', {said: more.join(' ')})
    const known = areasOf(modules)
    const areas = (values.areas ?? '').split(',').map((area) => area.trim())
    if (areas.some((area) => !known.includes(area)))
      throw new WrongUse('oneOf', {option: '--areas', choices: known.join(', ')})
    const params = {name: values.name, areas, access: values.write ? 'write' : 'read'}
    const until = readDay('--until', values.until)
    return withDeps<Exit>(async (deps, caller) => {
      const accountId = await accountIdOf(deps.db, account)
      const today = deps.clock.today()
      if (!accountId) throw new WrongUse('noAccount', {name: account})
      const input = parseFields(tokenFields(known, today), {...params, lastDay: until ?? usualLastDay(today)})
      const {id, secret} = await transact(deps, caller, (tx) => makeToken(tx, deps, accountId, input))
      printError(t('token.ownerIsTold', {account}))
      answer(values.json, {token: secret, id, account, ...input}, () => [secret])
      return 0
    })
  },
}
