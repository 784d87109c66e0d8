import {type Caller, can, canSome, type Deps, type Reader, type Role} from '#core'
import {forbidden, idsOf, orNotFound, type Problem} from '#lib'
import {hasMail} from '#services/mail'
import {
  type Ctx,
  checkTicks,
  field,
  formGroup,
  type Routes,
  rowField,
  show,
  tickedAmong,
  tickFields,
  ticksOf,
} from '#web'
import {optionalChoice} from '#web/fields'
import {accountsCrumb} from '../account.page.ts'
import {type Chosen, type Invited, invite} from './invitation.actions.ts'
import {officesPage, peoplePage, type Staff, slipsPage} from './invitation.page.ts'
import {invitees} from './invitation.store.ts'
import {contactRoles, deliveries, hasUnitHead, invitationsPath, likelyHead, needsLink} from './invitation.ts'

const grantsRoles = (ctx: Ctx): boolean => can(ctx.state.caller.ability, 'grant', 'RoleGrant', {})

/** The choice of a head or a contact, which for those who may not make it is hidden and has no valid value. */
function personField(part: string, staff: Staff | undefined, isOffered: boolean) {
  const people = isOffered ? (staff?.people ?? []) : []
  const options = people.map(({id, name, post}) => ({value: id, label: post ? `${name} · ${post}` : name}))
  const kind = people.length > 0 ? 'select' : 'hidden'
  return field.custom(
    {kind, label: `invitation.field.${part}`, blank: 'invitation.nobody', options},
    optionalChoice(idsOf(people)),
  )
}

const officeRows = (offices: readonly Staff[], withRoles: boolean) =>
  field.rows({
    keys: offices.map(({office}) => office.id),
    fieldsOf(key) {
      const staff = offices.find(({office}) => office.id === key)
      return {
        take: field.checkbox({label: 'invitation.field.take', values: {name: staff?.office.name ?? ''}}),
        head: personField('head', staff, withRoles && staff !== undefined && hasUnitHead(staff.office)),
        contact: personField('contact', staff, withRoles),
      }
    },
  })

const delivery = field.omissible(field.radios(deliveries, 'invitation.delivery', {help: true}))

const officeFields = {
  rows: officeRows([], false),
  all: field.checkbox(),
  contactRoles: field.omissible(field.checkboxes(contactRoles, 'role')),
  reason: field.text(2000, {label: 'identity.grant.reason', help: 'identity.grant.reasonHelp', optional: true}),
  delivery,
}

type Row = {key: string; take: boolean; head: string | null; contact: string | null}
type Choice = {rows: Row[]; all: boolean; contactRoles: readonly Role[] | null}

const takenRows = ({rows = [], all}: Partial<Choice>) => rows.filter(({take}) => all || take)

function choiceProblems(choice: Partial<Choice>): Problem[] {
  const rows = takenRows(choice)
  if (rows.length === 0) return [{field: 'all', message: {key: 'invitation.problem.noOffice'}}]
  const lacksRole = rows.some(({contact}) => contact) && !choice.contactRoles?.length
  return lacksRole ? [{field: 'contactRoles', message: {key: 'invitation.problem.noContactRole'}}] : []
}

const chosenIn = (offices: readonly Staff[], choice: Choice): Chosen[] =>
  takenRows(choice).flatMap(({key, head, contact}) =>
    (offices.find(({office}) => office.id === key)?.people ?? [])
      .map((person) => ({
        person,
        roles: [
          ...(person.id === head ? ['unit-head' as const] : []),
          ...(person.id === contact ? (choice.contactRoles ?? []) : []),
        ],
      }))
      .filter(({person, roles}) => needsLink(person) || roles.length > 0),
  )

async function staffFor(db: Reader, {ability, actor}: Caller, now: string): Promise<Staff[]> {
  if (!canSome(ability, 'make', 'Invitation')) throw forbidden()
  const people = await invitees(db, ability, actor.officialId, now)
  return [...Map.groupBy(people, ({office}) => office)].map(([office, own]) => ({office, people: own}))
}

function staffOf(offices: readonly Staff[], id: string | undefined): Staff {
  return orNotFound(offices.find(({office}) => office.id === id))
}

/** Heads are suggested only while they have no link, so that a second round does not end the slips of the first. */
const suggestedHeads = (offices: readonly Staff[]) =>
  offices.flatMap(({office, people}) => {
    const head = hasUnitHead(office) ? likelyHead(people) : null
    return head && needsLink(head) ? [[rowField('head', office.id), head.id]] : []
  })

/** Accounts from the register: for whole offices, or for ticked people of one. */
export function invitationRoutes(router: Routes, deps: Deps): void {
  const load = (ctx: Ctx) => staffFor(deps.db, ctx.state.caller, deps.clock.now())
  const form = formGroup(router, deps, {messages: 'invitation', back: () => invitationsPath})
  const byMail = () => (hasMail(deps) ? {} : {delivery: null})
  const respond = (invited: Invited[], _: unknown, ctx: Ctx) =>
    show(ctx, deps, 'accounts/invitation/slips', slipsPage(ctx, deps, invited), 201)
  form('offices', {
    path: invitationsPath,
    load,
    fields: officeFields,
    adapt: (offices, ctx) => ({
      rows: officeRows(offices, grantsRoles(ctx)),
      ...byMail(),
      ...(grantsRoles(ctx) ? {} : {contactRoles: null, reason: null}),
    }),
    suggest: (offices) => ({...Object.fromEntries(suggestedHeads(offices)), contactRoles, delivery: 'slips'}),
    page: (_, t, ctx) => (grantsRoles(ctx) ? {above: [accountsCrumb(t)]} : {lead: t('invitation.leadForHr')}),
    view: 'accounts/invitation/offices',
    model: (offices, shown, ctx) => officesPage(ctx, deps, offices, shown),
    check: choiceProblems,
    async run(tx, _, input) {
      const chosen = chosenIn(await staffFor(tx.db, tx.caller, tx.now), input)
      return invite(tx, deps, chosen, {byMail: input.delivery === 'mail', reason: input.reason})
    },
    respond,
  })
  form('people', {
    path: `${invitationsPath}/:id`,
    load: async (ctx) => staffOf(await load(ctx), ctx.params.id),
    fields: {...tickFields, delivery},
    adapt: byMail,
    suggest: () => ({delivery: 'slips'}),
    view: 'ticks',
    model: (staff, shown, ctx) => peoplePage(ctx, staff, shown),
    check: checkTicks,
    async run(tx, {office}, input) {
      const {people} = staffOf(await staffFor(tx.db, tx.caller, tx.now), office.id)
      const unused = people.filter(({state}) => state !== 'used')
      const chosen = tickedAmong(unused, ticksOf(input)).map((person) => ({person, roles: []}))
      return invite(tx, deps, chosen, {byMail: input.delivery === 'mail', reason: null})
    },
    respond,
  })
}
