import {type Deps, type Role, roles, transact} from '#core'
import {findUnitByName} from '#modules/personnel'
import {
  createAccount,
  createPasswordLink,
  findOpenAccountId,
  findVisibleGrant,
  getRoleScopeKind,
  grantRole,
  newAccountFields,
  resetSecondFactors,
} from '#services/accounts'
import {field, parseFields} from '#web'
import {type Command, type ExitCode, printResult, readArgs, readDateOption, t, UsageError, withDeps} from './command.ts'

export const accountCommand: Command = {
  usage: {
    'account add NAME --called "SHOWN NAME" [--lang th|en]': 'accountAdd',
    'account grant NAME --role ROLE [--unit UNIT] [--from DAY] [--to DAY] [--why "REASON"] [--alone]': 'accountGrant',
    'account link NAME [--alone]': 'accountLink',
    'account reset-factor NAME --why "REASON" [--alone]': 'accountResetFactor',
  },
  async run([verb, ...args]) {
    if (verb === 'add') return add(args)
    if (verb === 'grant') return grant(args)
    if (verb === 'link') return newLink(args)
    if (verb === 'reset-factor') return reset(args)
    throw new UsageError('incomplete', {command: 'account'})
  },
}

const aloneOption = {type: 'boolean'} as const

const buildSetupUrl = ({config}: Deps, token: string) =>
  `${config.publicUrl ?? `http://${config.host}:${config.port}`}/links/${token}`

const waitingNote = (waits: boolean) => (waits ? [t('identity.confirmation.atConsole', {option: '--alone'})] : [])

/** Creates an account and prints its one-time link, which is stored nowhere. */
function add(args: string[]): Promise<ExitCode> {
  const {positionals, values} = readArgs(args, {called: {type: 'string'}, lang: {type: 'string'}})
  const input = parseFields(newAccountFields, {
    accountName: positionals[0] ?? '',
    name: values.called ?? '',
    lang: values.lang ?? 'th',
    officialId: '',
  })
  return withDeps<ExitCode>(async (deps, caller) => {
    const link = await transact(deps, caller, async (tx) => createPasswordLink(tx, await createAccount(tx, input)))
    const url = buildSetupUrl(deps, link.token)
    printResult(values.json, {account: input.accountName, link: url, expiresAt: link.expiresAt}, () => [url])
    return 0
  })
}

function newLink(args: string[]): Promise<ExitCode> {
  const {positionals, values} = readArgs(args, {alone: aloneOption})
  const [name] = positionals
  if (name === undefined) throw new UsageError('incomplete', {command: 'account'})
  return withDeps<ExitCode>(async (deps, caller) => {
    const accountId = await findOpenAccountId(deps.db, name)
    if (!accountId) throw new UsageError('noAccount', {name})
    const {token, expiresAt, waits} = await transact(deps, caller, (tx) => createPasswordLink(tx, accountId, values))
    const link = buildSetupUrl(deps, token)
    printResult(values.json, {account: name, link, expiresAt, waits}, () => [link, ...waitingNote(waits)])
    return 0
  })
}

function grant(args: string[]): Promise<ExitCode> {
  const text = {type: 'string'} as const
  const {positionals, values} = readArgs(args, {
    role: text,
    unit: text,
    from: text,
    to: text,
    why: text,
    alone: aloneOption,
  })
  const name = positionals[0] ?? ''
  const role = roles.find((each): each is Role => each === values.role)
  if (!role) throw new UsageError('oneOf', {option: '--role', choices: roles.join(', ')})
  const from = readDateOption('--from', values.from)
  const toDay = readDateOption('--to', values.to)
  return withDeps<ExitCode>(async (deps, caller) => {
    const accountId = await findOpenAccountId(deps.db, name)
    if (!accountId) throw new UsageError('noAccount', {name})
    const scopeKind = getRoleScopeKind(role)
    const unit = scopeKind === 'unit' ? await findUnitByName(deps.db, values.unit ?? '') : null
    if (scopeKind === 'unit' && !unit) throw new UsageError('unit', {option: '--unit', given: values.unit ?? ''})
    const input = {
      role,
      scopeKind,
      scopeId: unit?.id ?? null,
      fromDay: from ?? deps.clock.today(),
      toDay,
      reason: values.why ?? null,
    }
    const id = await transact(deps, caller, (tx) => grantRole(tx, accountId, input, values))
    const waits = (await findVisibleGrant(deps.db, caller.ability, id))?.awaitsSecond === 1
    printResult(values.json, {grant: id, account: name, role, unit: unit?.name ?? null, waits}, () => [
      `${name}: ${role} ${unit?.name ?? ''}`,
      ...waitingNote(waits),
    ])
    return 0
  })
}

/**
 * Resets the second factor of a user who has lost it and has no administrator to ask. Privileged roles need a second
 * person.
 */
function reset(args: string[]): Promise<ExitCode> {
  const {positionals, values} = readArgs(args, {why: {type: 'string'}, alone: aloneOption})
  const [name] = positionals
  if (name === undefined) throw new UsageError('incomplete', {command: 'account'})
  const {why} = parseFields({why: field.text(2000)}, {why: values.why ?? ''})
  return withDeps<ExitCode>(async (deps, caller) => {
    const accountId = await findOpenAccountId(deps.db, name)
    if (!accountId) throw new UsageError('noAccount', {name})
    const {waits} = await transact(deps, caller, (tx) => resetSecondFactors(deps, tx, accountId, why, values))
    printResult(values.json, {account: name, waits}, () => [t(waits ? 'factor.said.resetWaits' : 'factor.said.reset')])
    return 0
  })
}
