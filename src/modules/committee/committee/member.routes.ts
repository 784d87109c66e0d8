import type {Deps, Translate} from '#core'
import {invalidField, once} from '#lib'
import {receiving, sendExample, tableUpload} from '#services/imports'
import {type Ctx, formGroup, loadEntry, type Routes, readerOf, translatorFor, withdrawalForm} from '#web'
import {membersForm, mostMembers} from '../from-paper/member-import.actions.ts'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {officialsOffered, postsOffered} from './candidates.ts'
import {loadEditableCommittee, searchText} from './committee.routes.ts'
import {committeeCrumbs, committeesPath} from './committee.ts'
import {kindOn} from './committee-kind.ts'
import {
  changeMember,
  endMember,
  endWithdrawal,
  memberWithdrawal,
  nameMember,
  predecessorsLastDay,
  renewMember,
} from './member.actions.ts'
import {checkTerm, detailsFor, endFields, memberChangeFields, newMemberFields, renewalFields} from './member.fields.ts'
import {namingHead, seatingPage} from './member.page.ts'
import {seatsOf} from './member.store.ts'
import {type Seating, seatingIn, seatingOf} from './member.ts'
import {accountNameOf} from './member-record.store.ts'

const members = `${committeesPath}/:id/members`

export function memberRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{committee: CommitteeTable}>(router, deps, {
    messages: 'committee',
    above: ({committee}, t) => committeeCrumbs(committee, t),
  })
  form('member', {
    path: `${members}/new`,
    postTo: members,
    load: (ctx) => naming(ctx, deps),
    fields: newMemberFields,
    adapt: ({seating, kind}) => ({
      ...(seating?.way !== 'official' && {officialId: null}),
      ...(seating?.way !== 'post' && {positionId: null}),
      ...(seating && detailsFor(seating, kind)),
    }),
    async widgets({committee, seating, search}) {
      const options = await search()
      const former = await formerMembers(deps, committee, seating)
      return {officialId: {options}, positionId: {options}, replacesId: former.length > 0 ? {options: former} : null}
    },
    async values({search, q, replacesId}) {
      const found = await search()
      const only = q !== '' && found.length === 1 ? found[0]?.value : null
      return {officialId: only, positionId: only, replacesId}
    },
    view: 'committee/member/form',
    async model(record, {page}, ctx) {
      const t = translatorFor(ctx)
      return record.seating ? {...(await page()), ...namingHead(record, record.seating, t)} : seatingPage(record, t)
    },
    check(input, {seating}) {
      // without the first step, the other fields mean nothing
      requireSeating(seating)
      return checkTerm(input)
    },
    run: (tx, {committee, seating}, input) => nameMember(tx, committee.id, requireSeating(seating), input),
    flash: 'committee.said.named',
  })
  form('import', {
    path: `${members}/import`,
    load: async (ctx: Ctx) => ({committee: await loadEditableCommittee(ctx, deps)}),
    fields: {file: tableUpload('committee.import.file', mostMembers)},
    view: 'table-upload',
    lead({committee}) {
      const {columns} = membersForm(kindOn(committee.kind, deps.clock.today()))
      return {columns: columns.map(({heading}) => heading).join(', ')}
    },
    ...receiving(deps, 'committee-members', ({committee}: {committee: CommitteeTable}) => ({committee: committee.id})),
  })
  router.get(`${members}/import/example.xlsx`, async (ctx) => {
    const {kind} = await loadEditableCommittee(ctx, deps)
    await sendExample(ctx, 'committee.import.file', membersForm(kindOn(kind, deps.clock.today())).columns)
  })
  seatRoutes(router, deps)
}

type WithSeat = CommitteeTable & {entry: CommitteeMemberTable}

function seatRoutes(router: Routes, deps: Deps): void {
  const editable = (ctx: Ctx) => loadEditableCommittee(ctx, deps)
  const load = loadEntry(deps, editable, (db, id) => seatsOf(db, [id]), 'member')
  const form = formGroup<WithSeat>(router, deps, {messages: 'committee', load, above: committeeCrumbs})
  const ofSeat = (name: string, path = name, grave = false) => ({
    path: `${members}/:member/${path}`,
    requireVersion: true as const,
    version: ({entry: seat}: WithSeat) => seat.version,
    page: ({entry: seat}: WithSeat, t: Translate) => ({
      lead: `${seat.name} · ${t(`committee.form.${name}.lead`)}`,
      ...(grave && {grave}),
    }),
  })
  form('memberChange', {
    ...ofSeat('memberChange', 'change'),
    fields: memberChangeFields,
    adapt: ({kind, entry: seat}) => detailsFor(seatingOf(seat), kindOn(kind, deps.clock.today())),
    values: async ({entry: seat}) => ({
      ...seat,
      inspector: seat.office === 'inspector',
      accountName: seatingOf(seat).way === 'person' ? await accountNameOf(deps.db, seat.accountId) : null,
      fields: JSON.parse(seat.fields ?? '[]'),
      localExecutive: seat.localExecutive === null ? null : seat.localExecutive === 1 ? 'yes' : 'no',
    }),
    check: checkTerm,
    run: (tx, {id, entry: seat}, input, {version}) =>
      changeMember(tx, id, seat.id, seatingOf(seat), {...input, version}),
    flash: 'committee.said.memberChanged',
  })
  form('renewal', {
    ...ofSeat('renewal'),
    fields: renewalFields,
    check: checkTerm,
    run: (tx, {id, entry: seat}, input, {version}) => renewMember(tx, id, seat.id, {...input, version}),
    flash: 'committee.said.renewed',
  })
  form('end', {
    ...ofSeat('end', 'end', true),
    fields: endFields,
    run: (tx, {id, entry: seat}, input, {version}) => endMember(tx, id, seat.id, {...input, version}),
    flash: 'committee.said.ended',
  })
  form('withdrawal', {
    ...ofSeat('withdrawal', 'withdrawal', true),
    ...withdrawalForm(deps, memberWithdrawal),
    follows: (db, {entry: seat}, t) => predecessorsLastDay(db, seat, t),
  })
  form('resumption', {
    ...ofSeat('resumption'),
    ...withdrawalForm(deps, endWithdrawal),
  })
}

/** `seating` is null at the first step. `search` runs only when the form is shown. */
async function naming(ctx: Ctx, deps: Deps) {
  const committee = await loadEditableCommittee(ctx, deps)
  const kind = kindOn(committee.kind, deps.clock.today())
  const params = ctx.method === 'POST' ? ctx.state.body : ctx.query
  const seating = seatingIn(params, kind)
  const q = searchText(params.q)
  const search = once(() => candidates(ctx, deps, committee, seating, q))
  return {committee, kind, seating, capacity: params.capacity, q, replacesId: searchText(params.replacesId), search}
}

function requireSeating(seating: Seating | null): Seating {
  if (!seating) throw invalidField('capacity', 'form.required')
  return seating
}

/** Those whom the new member may succeed. */
async function formerMembers({db}: Deps, {id}: CommitteeTable, seating: Seating | null) {
  const seats = await seatsOf(db, [id])
  const followed = new Set(seats.flatMap(({replacesId}) => replacesId ?? []))
  return seats
    .filter(({id, capacity}) => capacity === seating?.capacity && !followed.has(id))
    .map(({id, name}) => ({value: id, label: name}))
}

async function candidates(ctx: Ctx, deps: Deps, {unitId}: CommitteeTable, seating: Seating | null, q: string) {
  if (!seating || seating.way === 'person') return []
  const reader = readerOf(ctx, deps)
  return seating.way === 'post'
    ? postsOffered(deps.db, reader, unitId, q)
    : officialsOffered(deps.db, reader.ability, q)
}
