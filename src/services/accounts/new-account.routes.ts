// The form that creates an account, optionally linked to an official and with a first role.
import type {Deps, Reader} from '#core'
import {conflict, idsOf, type Problem} from '#lib'
import {bareName, cleanText} from '#thai'
import {field, formGroup, type Input, type Routes, translatorFor} from '#web'
import {problemAt} from '#web/fields'
import {makeAccount, personProblems} from './account.actions.ts'
import {newAccountFields} from './account.fields.ts'
import {accountsCrumb} from './account.page.ts'
import {administers, showLink} from './account.routes.ts'
import {accountIdOf} from './account.store.ts'
import {writeLink} from './account-link.actions.ts'
import {linkEnd} from './account-link.ts'
import {officialsCalled} from './called.store.ts'
import {formView, sent} from './form-page.ts'
import {findPeople, openUnits, peopleByIds, personById} from './person.store.ts'
import {grantFields, grantFromForm, grantQuestions, grantWidgets} from './role-grant.routes.ts'
import {grantedRoles, grantProblems} from './role-grant.ts'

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
  role: field.select(grantedRoles, 'role', {
    ...grantFields.role.widget,
    optional: true,
    blank: 'identity.account.noRole',
  }),
  unitId: grantFields.unitId,
  fromDay: field.date({...grantFields.fromDay.widget, ...withRole}),
  toDay: grantFields.toDay,
  reason: field.textarea(2000, {...grantFields.reason.widget, ...withRole}),
}

type Typed = Partial<Input<typeof fields>>

/**
 * Searches for the official entered in the form. A full name that matches exactly one official selects that official;
 * otherwise `officialId` must select one of the results.
 */
async function search(db: Reader, {person: text, officialId}: Typed) {
  if (!text) return {found: [], person: officialId ? await personById(db, officialId) : null}
  const called = await peopleByIds(db, idsOf((await officialsCalled(db, null, [text])).get(text) ?? []))
  if (called.length === 1 && !officialId) return {found: [], person: called[0] ?? null}
  const found = called.length > 0 ? called : await findPeople(db, bareName(text).split(' ').slice(0, 4))
  return {found, person: found.find(({id}) => id === officialId) ?? null}
}

async function ownerProblems(db: Reader, input: Typed): Promise<Problem[]> {
  if (!input.person && input.officialId) return personProblems(db, input.officialId)
  if (!input.person) return input.name ? [] : [problemAt('name', 'form.required')]
  const {found, person} = await search(db, input)
  if (person) return personProblems(db, person.id, 'person')
  if (found.length > 0) return [problemAt('officialId', 'form.choiceRequired')]
  return [problemAt('person', 'identity.account.personNone', {q: input.person})]
}

async function roleProblems({db, clock}: Deps, input: Typed): Promise<Problem[]> {
  const {role, unitId = null, fromDay, toDay = null, reason} = input
  if (!role) return unitId || toDay || reason ? [problemAt('role', 'form.required')] : []
  const missing = (['fromDay', 'reason'] as const).filter((name) => !input[name])
  return [
    ...missing.map((name) => problemAt(name, 'form.required')),
    ...grantProblems({role, unitId, fromDay: fromDay ?? '', toDay}, idsOf(await openUnits(db, clock.today()))),
  ]
}

const grantOf = ({role, unitId, fromDay, toDay, reason}: Input<typeof fields>) =>
  role && fromDay && reason ? {role, unitId, fromDay, toDay, reason} : null

export function newAccountRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const official = async (id: unknown) => (typeof id === 'string' && id !== '' ? personById(db, id) : null)
  formGroup(router, deps, {messages: 'identity.account', load: administers})('new', {
    path: '/accounts/new',
    postTo: '/accounts',
    fields,
    async widgets(_, t, ctx, {values}) {
      const text = values ? cleanText(sent(ctx, 'person')).slice(0, 240) : ''
      const officialId = values ? sent(ctx, 'officialId') : String(ctx.query.official ?? '')
      const {found, person} = await search(db, {person: text, officialId})
      const {role, unitId: unitChoice} = await grantWidgets(deps, person?.id ?? null)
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
        ...formView(t('identity.account.new'), [accountsCrumb(t)], shown, t),
        person: shown.form.fields.person ? null : await official(values ? values.officialId : ctx.query.official),
        submit: t('identity.account.newSubmit'),
      }
    },
    async check(input) {
      const isTaken = input.accountName && (await accountIdOf(db, input.accountName))
      return [
        ...(await ownerProblems(db, input)),
        ...(isTaken ? [problemAt('accountName', 'identity.account.nameTaken')] : []),
        ...(await roleProblems(deps, input)),
      ]
    },
    questions(_, input) {
      const grant = grantOf(input)
      return grant ? grantQuestions(deps, '', grant) : []
    },
    async run(tx, _, input) {
      const {person} = await search(tx.db, input)
      const name = input.name ?? person?.name
      if (!name || (!person && (input.person || input.officialId))) throw conflict('refusal.changed')
      const id = await makeAccount(tx, {
        accountName: input.accountName,
        name,
        lang: input.lang,
        officialId: person?.id ?? null,
      })
      // The link is created before the role, as on the separate forms, so that the second person has to confirm only
      // the role and not the link too.
      const made = await writeLink(tx, id, linkEnd(tx.now))
      const grant = grantOf(input)
      if (grant) await grantFromForm(tx, id, grant)
      return {id, made}
    },
    redirect: ({id}) => `/accounts/${id}`,
    respond: (link, _, ctx) => showLink(ctx, deps, link, 201),
  })
}
