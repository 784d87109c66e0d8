import {type Deps, getActiveIdentityProvider, translator} from '#core'
import {buildQrCodeDataUrl} from '#lib'
import {readSetting} from '#services/settings'
import {
  buildCheckboxListPage,
  type Ctx,
  type FormViewContext,
  pageHead,
  readPageOffset,
  rowField,
  show,
  translatorFor,
} from '#web'
import {getPublicBaseUrl} from '../link/account-link.page.ts'
import type {AccountSlip} from './invitation.actions.ts'
import {type InvitationOffice, type Invitee, invitationsPath, type OfficeInviteeCounts} from './invitation.ts'

/**
 * Builds `GET /accounts/from-register`, with one row per office. Users who may grant roles also get fields for each
 * office's head and contact.
 */
export async function invitationOfficesPage(
  ctx: Ctx,
  deps: Deps,
  offices: OfficeInviteeCounts[],
  shown: FormViewContext,
) {
  const t = translatorFor(ctx)
  const page = await shown.page()
  const fieldOf = (part: string, {id}: InvitationOffice) => page.form.fields[rowField(part, id)] ?? null
  const items = offices.map(({office, all, needingLink}) => ({
    name: office.name,
    href: `${invitationsPath}/${office.id}`,
    count: t('invitation.count', {count: needingLink, all}),
    take: fieldOf('take', office),
    head: fieldOf('head', office),
    contact: fieldOf('contact', office),
  }))
  const provider = getActiveIdentityProvider(deps.config)
  return {
    ...page,
    items,
    terms: page.form.list.filter(({name}) => !name.includes('-')),
    signOn: provider?.nationalIdClaim ? t('invitation.signOn', {name: provider.name}) : null,
    empty: {why: t('invitation.none'), todo: t('invitation.noneTodo'), action: null},
  }
}

/**
 * Builds `GET /accounts/from-register/:id`, a paged list of one office's officials. Those who have never signed in can
 * be selected for invitation.
 */
export function inviteesPage(
  ctx: Ctx,
  {office, unused}: OfficeInviteeCounts,
  people: Invitee[],
  shown: FormViewContext,
) {
  const t = translatorFor(ctx)
  const before = readPageOffset(ctx)
  const rows = people.map(({id, name, post, accountName, state}) => ({
    id: state === 'used' ? null : id,
    name,
    href: null,
    under: post,
    cells: [accountName ?? '', t(`invitation.state.${state}`)],
  }))
  const place = {
    ...pageHead(office.name, {label: t('invitation.form.offices.title'), href: invitationsPath}),
    lead: t('invitation.form.people.lead'),
    address: `${invitationsPath}/${office.id}`,
    tabs: [],
    heads: ['identity.account.name', 'identity.account.accountName', 'identity.account.state.label'],
    none: t('invitation.none'),
    act: {verb: t('invitation.form.offices.submit'), total: unused},
  }
  return buildCheckboxListPage(place, rows, before, shown, t)
}

/**
 * Builds the printable invitation slips, which are shown only once. They are always in Thai, and each office starts on
 * a new sheet.
 */
async function invitationSlipsPage(ctx: Ctx, deps: Deps, invited: readonly AccountSlip[], back: string) {
  const t = translatorFor(ctx)
  const thai = translator('th')
  const system = thai('invitation.slip.system', {office: await readSetting(deps.db, 'office.name', deps.clock.today())})
  const slips = invited.flatMap(({person, roles, accountName, link, mailed}) => {
    if (!link || mailed) return []
    const url = `${getPublicBaseUrl(ctx, deps)}/links/${link.token}`
    const lines = [
      system,
      thai('invitation.slip.account', {accountName}),
      ...roles.map((role) => thai('invitation.slip.role', {role: thai(`role.${role}`)})),
      thai('invitation.slip.how', {expiresAt: link.expiresAt}),
      ...(link.waits ? [thai('identity.link.waits')] : []),
    ]
    return [
      {office: person.office.name, name: person.name, accountName, lines, link: url, qr: buildQrCodeDataUrl(url, 2)},
    ]
  })
  const counts = {
    slips: slips.length,
    mailed: invited.filter(({mailed}) => mailed).length,
    roles: invited.flatMap(({roles}) => roles).length,
    waiting: invited.reduce((sum, {waitingRoles}) => sum + waitingRoles, 0),
  }
  const notes = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([what, count]) => ({text: t(`invitation.made.${what}`, {count}), href: null}))
  if (invited.some(({link}) => link?.waits)) notes.push({text: t('invitation.slipsWait'), href: null})
  return {
    title: t('invitation.slip.title'),
    crumbs: [],
    back,
    sheet: {notes, imprint: null},
    counts,
    offices: [...Map.groupBy(slips, ({office}) => office)].map(([name, own], at, all) => ({
      name,
      slips: own,
      isLast: at === all.length - 1,
    })),
  }
}

/** Answers a form with the slips that it created. `back` is the page to go to after printing them. */
export const showAccountSlips = async (ctx: Ctx, deps: Deps, slips: readonly AccountSlip[], back: string) =>
  show(ctx, deps, 'accounts/invitation/slips', await invitationSlipsPage(ctx, deps, slips, back), 201)
