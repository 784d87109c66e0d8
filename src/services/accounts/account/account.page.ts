import {type Action, can, type Deps, type Translate} from '#core'
import {newId} from '#lib'
import {type Ctx, confirmButton, fact, formModel, pageHead, translatorFor} from '#web'
import {loadAccountTimeline} from '../history.ts'
import {listOpenPasswordLinks} from '../link/account-link.store.ts'
import {type PasswordLinkState, passwordLinkState} from '../link/account-link.ts'
import {mfaCard} from '../mfa/reset.page.ts'
import {personById} from '../official/person.store.ts'
import {buildGrantRows, buildUnusualRoleScopeWarning, formatActorName} from '../role-grant/role-grant.page.ts'
import {listVisibleAccountGrants} from '../role-grant/role-grant.store.ts'
import {buildStalledRequestsCallout, listStalledAccountRequests} from '../second-person/stalled-requests.ts'
import {listActiveSessions} from '../session/session.store.ts'
import {type Account, accountNames} from './account.store.ts'

export const accountsCrumb = (t: Translate) => ({label: t('identity.account.many'), href: '/accounts'})

export const accountCrumbs = ({id, name}: {id: string; name: string}, t: Translate) => [
  accountsCrumb(t),
  {label: name, href: `/accounts/${id}`},
]

export const accountStatusBadge = (
  {closedAt, lastSignInAt}: Pick<Account, 'closedAt' | 'lastSignInAt'>,
  t: Translate,
) => {
  if (closedAt !== null) return {label: t('identity.account.state.closed'), tone: 'neutral'}
  if (lastSignInAt === null) return {label: t('identity.account.state.unused'), tone: 'info'}
  return {label: t('identity.account.state.open'), tone: 'good'}
}

/** `GET /accounts/:id`: an account's owner, roles, open password links and history. */
export async function accountPage(ctx: Ctx, deps: Deps, account: Account) {
  const t = translatorFor(ctx)
  const {db, clock} = deps
  const {ability} = ctx.state.caller
  const {id, name, officialId} = account
  const grants = await listVisibleAccountGrants(db, ability, id)
  const rows = await buildGrantRows(deps, ability, grants, ctx.state.lang)
  const person = officialId === null ? null : await personById(db, officialId)
  const sessions = await listActiveSessions(db, id, {now: clock.now(), today: clock.today()})
  const may = permissions(ctx, account)
  return {
    ...pageHead(name, accountsCrumb(t)),
    id,
    state: accountStatusBadge(account, t),
    facts: [
      fact(t('identity.account.accountName'), account.accountName),
      fact(t('identity.account.person'), person?.name ?? null, {note: person?.unit ?? null}),
      fact(t('identity.account.lang'), t(`layout.language.${account.lang}`)),
      fact(t('identity.account.sessions'), t('identity.account.sessionCount', {count: sessions.length})),
    ],
    createdAt: account.createdAt,
    lastSignInAt: account.lastSignInAt,
    stalled: buildStalledRequestsCallout(await listStalledAccountRequests(deps, id), t),
    unusualScopes: await buildUnusualRoleScopeWarning(deps, grants, t),
    current: rows.filter(({over}) => !over),
    past: rows.filter(({over}) => over),
    links: await linkRows(deps, id, t),
    factor: await mfaCard(deps, id, may.link, t),
    history: await loadAccountTimeline(
      db,
      [['Account', id], ...grants.map((grant): [string, string] => ['RoleGrant', grant.id])],
      ctx.state.lang,
    ),
    own: id === ctx.state.account?.id,
    menu: buildMenu(id, may, t),
    link: may.link ? linkButton(account, t) : null,
    reopen: may.reopen ? button(t, `/accounts/${id}/reopening`) : null,
    can: may,
  }
}

function permissions(ctx: Ctx, account: Account) {
  const {ability} = ctx.state.caller
  const may = (action: Action<'Account'>) => can(ability, action, 'Account', account)
  const open = account.closedAt === null
  return {
    change: account.officialId === null && may('change'),
    tie: may('tie'),
    link: open && may('link'),
    close: open && may('close'),
    reopen: !open && may('reopen'),
    grant: open && can(ability, 'grant', 'RoleGrant', {accountId: account.id}),
  }
}

function buildMenu(id: string, may: ReturnType<typeof permissions>, t: Translate) {
  return [
    ...(may.change ? [{label: t('identity.account.rename'), href: `/accounts/${id}/edit`, icon: 'pencil'}] : []),
    ...(may.tie ? [{label: t('identity.account.tie'), href: `/accounts/${id}/person`, icon: 'user'}] : []),
    ...(may.close ? [{label: t('identity.account.close'), href: `/accounts/${id}/closure`, icon: 'lock'}] : []),
  ]
}

const button = (t: Translate, action: string) => ({
  action,
  form: formModel({fields: [], submission: newId()}, {}, [], t),
})

const linkButton = ({id, name}: Account, t: Translate) =>
  confirmButton(
    {
      action: `/accounts/${id}/links`,
      label: t('identity.link.make'),
      what: t('identity.link.makeWhat', {name}),
      follows: [t('identity.link.makeFollows'), t('identity.link.olderEnd')],
    },
    t,
  )

const linkTones: Record<PasswordLinkState, string> = {
  open: 'info',
  waiting: 'attention',
  used: 'neutral',
  ended: 'neutral',
  expired: 'neutral',
}

async function linkRows(deps: Deps, accountId: string, t: Translate) {
  const now = deps.clock.now()
  const links = await listOpenPasswordLinks(deps.db, accountId, now)
  const names = await accountNames(
    deps.db,
    links.flatMap(({createdBy, confirmedBy}) => [createdBy, confirmedBy]),
  )
  return links.map((link) => {
    const state = passwordLinkState(link, now)
    return {
      id: link.id,
      createdBy: formatActorName(names, link.createdBy, t),
      createdAt: link.createdAt,
      expiresAt: link.expiresAt,
      state: {label: t(`identity.link.state.${state}`), tone: linkTones[state]},
      waived: link.waived === null ? null : t(`identity.waived.${link.waived}`),
    }
  })
}
