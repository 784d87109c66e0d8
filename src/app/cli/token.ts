import {transact} from '#core'
import {findOpenAccountId} from '#services/accounts'
import {createApiToken, defaultTokenExpiryDate, listTokenAreas, tokenFields} from '#services/api'
import {parseFields} from '#web'
import {modules} from '../modules.ts'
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

export const tokenCommand: Command = {
  usage: {'token add ACCOUNT --name "NAME" --areas AREA,AREA [--write] [--until DAY]': 'tokenAdd'},
  async run(args) {
    const text = {type: 'string'} as const
    const {positionals, values} = readArgs(args, {name: text, areas: text, until: text, write: {type: 'boolean'}})
    const [verb, account, ...more] = positionals
    if (verb !== 'add' || !account || !values.name) throw new UsageError('incomplete', {command: 'token'})
    if (more.length > 0) throw new UsageError('tooMany', {said: more.join(' ')})
    const known = listTokenAreas(modules)
    const areas = (values.areas ?? '').split(',').map((area) => area.trim())
    if (areas.some((area) => !known.includes(area)))
      throw new UsageError('oneOf', {option: '--areas', choices: known.join(', ')})
    const params = {name: values.name, areas, access: values.write ? 'write' : 'read'}
    const until = readDateOption('--until', values.until)
    return withDeps<ExitCode>(async (deps, caller) => {
      const accountId = await findOpenAccountId(deps.db, account)
      const today = deps.clock.today()
      if (!accountId) throw new UsageError('noAccount', {name: account})
      const input = parseFields(tokenFields(known, today), {...params, lastDay: until ?? defaultTokenExpiryDate(today)})
      const {id, secret} = await transact(deps, caller, (tx) => createApiToken(tx, deps, accountId, input))
      printError(t('token.ownerIsTold', {account}))
      printResult(values.json, {token: secret, id, account, ...input}, () => [secret])
      return 0
    })
  },
}
