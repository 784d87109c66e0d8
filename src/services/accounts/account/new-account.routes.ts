// The form that creates an account, optionally linked to an official and with a first role.
import type {Deps, Reader} from '#core'
import {conflict, type Problem, pluckIds} from '#lib'
import {cleanText, nameWithoutTitle} from '#thai'
import {field, formGroup, type Input, type Routes, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {buildAccountFormView, readSubmittedText} from '../form-page.ts'
import {insertPasswordLinkWithAuditEvent} from '../link/account-link.actions.ts'
import {passwordLinkExpiry} from '../link/account-link.ts'
import {findOfficialsByName} from '../official/name-search.store.ts'
import {listOpenUnitNames, peopleByIds, personById, searchLinkableOfficials} from '../official/person.store.ts'
import {
  buildRoleGrantFormWidgets,
  grantFields,
  grantRoleFromForm,
  listGrantWarnings,
} from '../role-grant/role-grant.routes.ts'
import {grantableRoles, validateRoleGrant} from '../role-grant/role-grant.ts'
import {createAccount, validateAccountOfficial} from './account.actions.ts'
import {newAccountFields} from './account.fields.ts'
import {accountsCrumb} from './account.page.ts'
import {assertAccountAdministrator, showPasswordLink} from './account.routes.ts'
import {findOpenAccountId} from './account.store.ts'

const withRole = {optional: true, neededWhen: 'identity.account.withRole'} as const

const fields = {
  person: field.text(240, {label: 'identity.account.person', help: 'identity.account.personHelp', optional: true}),
  officialId: newAccountFields.officialId,
  accountName: newAccountFields.accountName,
  name: field.text(255, {
    ...newAccountFields.name.widget,
    optional: true,
    neededWhen: 'identity.account.withoutPerson',
  }),
  lang: newAccountFields.lang,
  role: field.select(grantableRoles, 'role', {
    ...grantFields.role.widget,
    optional: true,
    blank: 'identity.account.noRole',
  }),
  unitId: grantFields.unitId,
  fromDay: field.date({...grantFields.fromDay.widget, ...withRole}),
  toDay: grantFields.toDay,
  reason: field.textarea(2000, {...grantFields.reason.widget, ...withRole}),
}

type NewAccountInput = Partial<Input<typeof fields>>

/**
 * Searches for the official entered in the form. A full name that matches exactly one official selects that official;
 * otherwise `officialId` must select one of the results.
 */
async function searchOfficial(db: Reader, {person: text, officialId}: NewAccountInput) {
  if (!text) return {found: [], person: officialId ? await personById(db, officialId) : null}
  const called = await peopleByIds(db, pluckIds((await findOfficialsByName(db, null, [text])).get(text) ?? []))
  if (called.length === 1 && !officialId) return {found: [], person: called[0] ?? null}
  const found =
    called.length > 0 ? called : await searchLinkableOfficials(db, nameWithoutTitle(text).split(' ').slice(0, 4))
  return {found, person: found.find(({id}) => id === officialId) ?? null}
}

async function validateOwner(db: Reader, input: NewAccountInput): Promise<Problem[]> {
  if (!input.person && input.officialId) return validateAccountOfficial(db, input.officialId)
  if (!input.person) return input.name ? [] : [buildFieldError('name', 'form.required')]
  const {found, person} = await searchOfficial(db, input)
  if (person) return validateAccountOfficial(db, person.id, 'person')
  if (found.length > 0) return [buildFieldError('officialId', 'form.choiceRequired')]
  return [buildFieldError('person', 'identity.account.personNone', {q: input.person})]
}

async function validateFirstRole({db, clock}: Deps, input: NewAccountInput): Promise<Problem[]> {
  const {role, unitId = null, fromDay, toDay = null, reason} = input
  if (!role) return unitId || toDay || reason ? [buildFieldError('role', 'form.required')] : []
  const missing = (['fromDay', 'reason'] as const).filter((name) => !input[name])
  return [
    ...missing.map((name) => buildFieldError(name, 'form.required')),
    ...validateRoleGrant(
      {role, unitId, fromDay: fromDay ?? '', toDay},
      pluckIds(await listOpenUnitNames(db, clock.today())),
    ),
  ]
}

const toGrantInput = ({role, unitId, fromDay, toDay, reason}: Input<typeof fields>) =>
  role && fromDay && reason ? {role, unitId, fromDay, toDay, reason} : null

export function newAccountRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const official = async (id: unknown) => (typeof id === 'string' && id !== '' ? personById(db, id) : null)
  formGroup(router, deps, {messages: 'identity.account', load: assertAccountAdministrator})('new', {
    path: '/accounts/new',
    postTo: '/accounts',
    fields,
    async widgets(_, t, ctx, {values}) {
      const text = values ? cleanText(readSubmittedText(ctx, 'person')).slice(0, 240) : ''
      const officialId = values ? readSubmittedText(ctx, 'officialId') : String(ctx.query.official ?? '')
      const {found, person} = await searchOfficial(db, {person: text, officialId})
      const {role, unitId: unitChoice} = await buildRoleGrantFormWidgets(deps, person?.id ?? null)
      const unitId = {...unitChoice, ...withRole}
      if (person && !text) return {role, unitId, person: null}
      const options = found.map(({id, name, post, positionNumber: number, unit, accountName}) => ({
        value: id,
        label: name,
        help: [post, number && t('identity.account.positionNumber', {number}), unit, accountName]
          .filter(Boolean)
          .join(' · '),
      }))
      const choice = {kind: 'radios', label: 'identity.account.personFound', options} as const
      return {role, unitId, officialId: found.length > 0 ? choice : undefined}
    },
    values: async (_, {query}) => ({
      lang: 'th',
      name: (await official(query.official))?.name,
      fromDay: deps.clock.today(),
    }),
    view: 'accounts/account/form',
    async model(_, shown, ctx) {
      const t = translatorFor(ctx)
      const {values} = shown.state
      return {
        ...buildAccountFormView(t('identity.account.new'), [accountsCrumb(t)], shown, t),
        person: shown.form.fields.person ? null : await official(values ? values.officialId : ctx.query.official),
        submit: t('identity.account.newSubmit'),
      }
    },
    async check(input) {
      const isTaken = input.accountName && (await findOpenAccountId(db, input.accountName))
      return [
        ...(await validateOwner(db, input)),
        ...(isTaken ? [buildFieldError('accountName', 'identity.account.nameTaken')] : []),
        ...(await validateFirstRole(deps, input)),
      ]
    },
    questions(_, input) {
      const grant = toGrantInput(input)
      return grant ? listGrantWarnings(deps, '', grant) : []
    },
    async run(tx, _, input) {
      const {person} = await searchOfficial(tx.db, input)
      const name = input.name ?? person?.name
      if (!name || (!person && (input.person || input.officialId))) throw conflict('refusal.changed')
      const id = await createAccount(tx, {
        accountName: input.accountName,
        name,
        lang: input.lang,
        officialId: person?.id ?? null,
      })
      // Create the password setup link before granting the role. A link for an account that already has a privileged
      // role needs a second person's approval, so in this order only the role has to be approved.
      const made = await insertPasswordLinkWithAuditEvent(tx, id, passwordLinkExpiry(tx.now))
      const grant = toGrantInput(input)
      if (grant) await grantRoleFromForm(tx, id, grant)
      return {id, made}
    },
    redirect: ({id}) => `/accounts/${id}`,
    respond: (link, _, ctx) => showPasswordLink(ctx, deps, link, 201),
  })
}
