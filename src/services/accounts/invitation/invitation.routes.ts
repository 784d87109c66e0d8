import {can, canSome, type Deps, type Role} from '#core'
import {forbidden, invalid, orNotFound, type Problem, pluckIds} from '#lib'
import {isMailEnabled} from '#services/mail'
import {
  bulkSelectionFields,
  type Ctx,
  checkboxListPageSize,
  field,
  formGroup,
  type Routes,
  readPageOffset,
  requireSelectedRows,
  rowField,
  toRowSelection,
  validateRowSelection,
} from '#web'
import {buildFieldError, optionalChoice} from '#web/fields'
import {accountsCrumb} from '../account/account.page.ts'
import {findOfficialsByName, type OfficialNameMatch} from '../official/name-search.store.ts'
import {type AccountSlip, inviteOfficials, type SelectedInvitee} from './invitation.actions.ts'
import {invitationOfficesPage, inviteesPage, showAccountSlips} from './invitation.page.ts'
import {
  countInviteesByOffice,
  type InviterContext,
  listInvitationOffices,
  listInvitees,
  suggestOfficeHeads,
} from './invitation.store.ts'
import {
  agencyContactRoles,
  invitationDeliveryMethods,
  invitationsPath,
  needsInvitationLink,
  type OfficeInviteeCounts,
  officeUsesUnitHeadRole,
} from './invitation.ts'

const canGrantRoles = (ctx: Ctx): boolean => can(ctx.state.caller.ability, 'grant', 'RoleGrant', {})

/**
 * Builds the field for the name or id of an office's head or contact. If `isOffered` is false, the field is hidden and
 * accepts no value.
 */
const personField = (part: string, isOffered: boolean) =>
  isOffered
    ? field.text(240, {label: `invitation.field.${part}`, help: 'invitation.help.person', optional: true})
    : field.hidden<string | null>(optionalChoice([]))

const officeRows = (offices: readonly OfficeInviteeCounts[], withRoles: boolean) =>
  field.rows({
    keys: offices.map(({office}) => office.id),
    fieldsOf(key) {
      const staff = offices.find(({office}) => office.id === key)
      return {
        take: field.checkbox({label: 'invitation.field.take', values: {name: staff?.office.name ?? ''}}),
        head: personField('head', withRoles && staff !== undefined && officeUsesUnitHeadRole(staff.office)),
        contact: personField('contact', withRoles),
      }
    },
  })

const delivery = field.asRemovableField(field.radios(invitationDeliveryMethods, 'invitation.delivery', {help: true}))

const officeFields = {
  rows: officeRows([], false),
  all: field.checkbox(),
  contactRoles: field.asRemovableField(field.checkboxes(agencyContactRoles, 'role')),
  reason: field.text(2000, {label: 'identity.grant.reason', help: 'identity.grant.reasonHelp', optional: true}),
  delivery,
}

type Row = {key: string; take: boolean; head: string | null; contact: string | null}
type Choice = {rows: Row[]; all: boolean; contactRoles: readonly Role[] | null}

const selectedRows = ({rows = [], all}: Partial<Choice>) => rows.filter(({take}) => all || take)

function validateOfficeChoice(choice: Partial<Choice>): Problem[] {
  const rows = selectedRows(choice)
  if (rows.length === 0) return [{field: 'all', message: {key: 'invitation.problem.noOffice'}}]
  const lacksRole = rows.some(({contact}) => contact) && !choice.contactRoles?.length
  return lacksRole ? [{field: 'contactRoles', message: {key: 'invitation.problem.noContactRole'}}] : []
}

const formatNameWithPosition = ({name, positionNumber}: Pick<OfficialNameMatch, 'name' | 'positionNumber'>) =>
  positionNumber ? `${name} (${positionNumber})` : name

/**
 * Resolves the heads and contacts entered for the selected offices. Returns their official ids by field name, and
 * errors for unknown or ambiguous names.
 */
async function resolveHeadsAndContacts(
  inviter: InviterContext,
  offices: readonly OfficeInviteeCounts[],
  choice: Partial<Choice>,
) {
  const typed = selectedRows(choice).flatMap((row) =>
    (['head', 'contact'] as const).flatMap((part) => {
      const name = row[part]
      return name ? [{at: rowField(part, row.key), name, office: requireOfficeCounts(offices, row.key).office}] : []
    }),
  )
  const called = await findOfficialsByName(
    inviter.db,
    null,
    typed.map(({name}) => name),
  )
  const ids = new Map<string, string>()
  const problems: Problem[] = []
  for (const {at, name, office} of typed) {
    const namesakes = called.get(name) ?? []
    const found = namesakes.length > 0 ? pluckIds(await listInvitees(inviter, office, {ids: pluckIds(namesakes)})) : []
    const posts = namesakes
      .filter(({id}) => found.includes(id))
      .map(formatNameWithPosition)
      .join(', ')
    if (found.length > 1) problems.push(buildFieldError(at, 'invitation.problem.severalCalled', {name, posts}))
    else if (found[0]) ids.set(at, found[0])
    else problems.push(buildFieldError(at, 'invitation.problem.notInOffice', {name}))
  }
  return {ids, problems}
}

async function listSelectedInvitees(
  inviter: InviterContext,
  offices: readonly OfficeInviteeCounts[],
  choice: Choice,
): Promise<SelectedInvitee[]> {
  const {ids, problems} = await resolveHeadsAndContacts(inviter, offices, choice)
  if (problems.length > 0) throw invalid(problems)
  const chosen: SelectedInvitee[] = []
  for (const {key} of selectedRows(choice))
    for (const person of await listInvitees(inviter, requireOfficeCounts(offices, key).office)) {
      const roles = [
        ...(person.id === ids.get(rowField('head', key)) ? ['unit-head' as const] : []),
        ...(person.id === ids.get(rowField('contact', key)) ? (choice.contactRoles ?? []) : []),
      ]
      if (needsInvitationLink(person) || roles.length > 0) chosen.push({person, roles})
    }
  return chosen
}

function requireOfficeCounts(offices: readonly OfficeInviteeCounts[], id: string | undefined): OfficeInviteeCounts {
  return orNotFound(offices.find(({office}) => office.id === id))
}

/**
 * Registers the forms that create accounts from the personnel register, either for whole offices or for selected
 * officials of one office.
 */
export function invitationRoutes(router: Routes, deps: Deps): void {
  const inviter = (ctx: Ctx): InviterContext => ({db: deps.db, caller: ctx.state.caller, now: deps.clock.now()})
  async function load(ctx: Ctx) {
    if (!canSome(ctx.state.caller.ability, 'make', 'Invitation')) throw forbidden()
    const offices = (await listInvitationOffices(deps.db)).filter(({id}) => !ctx.params.id || id === ctx.params.id)
    return countInviteesByOffice(inviter(ctx), offices)
  }
  const form = formGroup(router, deps, {messages: 'invitation', back: () => invitationsPath})
  const byMail = () => (isMailEnabled(deps) ? {} : {delivery: null})
  const respond = (invited: AccountSlip[], _: unknown, ctx: Ctx) =>
    showAccountSlips(ctx, deps, invited, invitationsPath)
  form('offices', {
    path: invitationsPath,
    load,
    fields: officeFields,
    adapt: (offices, ctx) => ({
      rows: officeRows(offices, canGrantRoles(ctx)),
      ...byMail(),
      ...(canGrantRoles(ctx) ? {} : {contactRoles: null, reason: null}),
    }),
    async suggest(offices, ctx) {
      const headed = canGrantRoles(ctx) ? offices.map(({office}) => office).filter(officeUsesUnitHeadRole) : []
      const heads = (await suggestOfficeHeads(inviter(ctx), headed)).map((head) => [
        rowField('head', head.unitId),
        formatNameWithPosition(head),
      ])
      return {...Object.fromEntries(heads), contactRoles: agencyContactRoles, delivery: 'slips'}
    },
    page: (_, t, ctx) => (canGrantRoles(ctx) ? {above: [accountsCrumb(t)]} : {lead: t('invitation.leadForHr')}),
    view: 'accounts/invitation/offices',
    model: (offices, shown, ctx) => invitationOfficesPage(ctx, deps, offices, shown),
    check: async (input, offices, ctx) => [
      ...(await resolveHeadsAndContacts(inviter(ctx), offices, input)).problems,
      ...validateOfficeChoice(input),
    ],
    async run(tx, offices, input) {
      const chosen = await listSelectedInvitees(tx, offices, input)
      return inviteOfficials(tx, deps, chosen, {byMail: input.delivery === 'mail', reason: input.reason})
    },
    respond,
  })
  form('people', {
    path: `${invitationsPath}/:id`,
    load: async (ctx) => requireOfficeCounts(await load(ctx), ctx.params.id),
    fields: {...bulkSelectionFields, delivery},
    adapt: byMail,
    suggest: () => ({delivery: 'slips'}),
    view: 'ticks',
    async model(staff, shown, ctx) {
      const page = {offset: readPageOffset(ctx), limit: checkboxListPageSize + 1}
      return inviteesPage(ctx, staff, await listInvitees(inviter(ctx), staff.office, {page}), shown)
    },
    check: validateRowSelection,
    async run(tx, {office}, input) {
      const people = await listInvitees(tx, office)
      const unused = people.filter(({state}) => state !== 'used')
      const chosen = requireSelectedRows(unused, toRowSelection(input)).map((person) => ({person, roles: []}))
      return inviteOfficials(tx, deps, chosen, {byMail: input.delivery === 'mail', reason: null})
    },
    respond,
  })
}
