// Committees of the example province: one with a vacant seat, one whose term is about to end.

import {type Caller, type Deps, transact} from '#core'
import {establishCommittee} from '#modules/committee/committee/committee.actions.ts'
import {appointCommitteeMember, endCommitteeMembership} from '#modules/committee/committee/member.actions.ts'
import type {NewMember} from '#modules/committee/committee/member.fields.ts'
import {listCommitteeSeats} from '#modules/committee/committee/member.store.ts'
import {governorPositionOptionValue, type MemberSource} from '#modules/committee/committee/member.ts'
import {findAgencyHeadId} from '#modules/committee/committee/member-record.store.ts'
import {loadActorByUsername} from '#services/accounts'
import {addDays, addMonths, type Day} from '#thai'
import {loadDemoCallerByUsername} from '../acting.ts'
import {deputyGovernorName} from '../people.ts'
import {committeesText as text} from './texts/index.ts'

type Seat = Partial<NewMember> & {way: MemberSource; capacity: string}

type SeedContext = {deps: Deps; caller: Caller; unitId: string; today: Day}

export async function seedDemoCommittees(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'secretary')
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'provincial-office')
    .executeTakeFirstOrThrow()
  const context = {deps, caller, unitId, today: deps.clock.today()}
  await seedSubCommission(context)
  await seedGovernanceCommittee(context)
  await seedEthicsCommittee(context)
  await seedScreeningCommittee(context)
}

type CommitteeInput = {kind: string; name: string; from: Day; letter: string}

/**
 * Establishes a committee and appoints its members.
 * @returns the committee's id
 */
async function createCommittee(
  {deps, caller, unitId}: SeedContext,
  {from, ...input}: CommitteeInput,
  seats: readonly Seat[],
) {
  const id = await transact(deps, caller, (tx) => establishCommittee(tx, {...input, unitId, establishedOn: from}))
  for (const {way, capacity, ...seat} of seats)
    await transact(deps, caller, (tx) =>
      appointCommitteeMember(
        tx,
        id,
        {way, capacity},
        {replacesId: null, letter: null, fromDay: from, toDay: null, ...seat},
      ),
    )
  return id
}

const person = (capacity: string, name: string, post: string, more: Partial<NewMember> = {}): Seat => ({
  way: 'person',
  capacity,
  name,
  post,
  ...more,
})

/** Returns the seats of the elected members: heads of agencies, each from a different ministry. */
async function listElectedSeats({deps}: SeedContext): Promise<Seat[]> {
  const agencies = ['สำนักงานคลัง', 'สำนักงานเกษตร', 'สำนักงานแรงงาน', 'สำนักงานวัฒนธรรม', 'สำนักงานขนส่ง']
  const seats: Seat[] = []
  for (const agency of agencies) {
    const officialId = await findAgencyHeadId(deps.db, `${agency}จังหวัดมุกดาหาร`)
    if (officialId) seats.push({way: 'official', capacity: 'elected', officialId})
  }
  return seats
}

async function seedSubCommission(context: SeedContext): Promise<void> {
  const {deps, caller, today} = context
  const from = addMonths(today, -14)
  const expert = (name: string, post: string, fields: string[], more: Partial<NewMember> = {}) =>
    person('expert', name, post, {fields, otherCommittees: 0, ...more})
  const id = await createCommittee(
    context,
    {kind: 'ocsc-subcommittee', name: 'อ.ก.พ.จังหวัดมุกดาหาร', from, letter: text.mandates.civilServiceAct},
    [
      {way: 'post', capacity: 'chair', positionId: governorPositionOptionValue},
      person('vice-chair', deputyGovernorName, text.assignedDeputy, {
        accountName: 'deputy-governor',
      }),
      expert(text.subCommission.retiredOfficial.name, text.subCommission.retiredOfficial.post, ['human-resources'], {
        accountName: 'member',
      }),
      expert(text.subCommission.lawyer.name, text.subCommission.lawyer.post, ['law']),
      expert(text.subCommission.lecturer.name, text.subCommission.lecturer.post, ['management']),
      ...(await listElectedSeats(context)),
      {way: 'official', capacity: 'secretary', officialId: caller.actor.officialId ?? ''},
    ],
  )
  const leaving = (await listCommitteeSeats(deps.db, [id])).filter(({capacity}) => capacity === 'elected').at(-1)
  if (!leaving) throw new Error('the example workbook has no head of an agency')
  const {version} = leaving
  const end = {lastDay: addDays(today, -13), reason: text.leavingReason, version}
  await transact(deps, caller, (tx) => endCommitteeMembership(tx, id, leaving.id, end))
}

async function seedGovernanceCommittee(context: SeedContext): Promise<void> {
  const districts = Object.values(text.governance.districts)
  const citizens = [text.subCommission.retiredOfficial.name, ...Object.values(text.governance.citizens)]
  const council = (name: string, post: string) => person('local-council', name, post, {localExecutive: 'no'})
  await createCommittee(
    context,
    {
      kind: 'good-governance',
      name: 'คณะกรรมการธรรมาภิบาลจังหวัดมุกดาหาร (ก.ธ.จ.)',
      from: addDays(addMonths(context.today, -34), 10),
      letter: text.mandates.administrationAct,
    },
    [
      {...person('chair', text.governance.chair, ''), post: null, inspector: true},
      ...citizens.map((name, at) =>
        person(
          'civil-society',
          name,
          text.governance.districtRepresentative(districts[at] ?? ''),
          at === 0 ? {accountName: 'member'} : {},
        ),
      ),
      council(text.governance.provincialCouncil.name, text.governance.provincialCouncil.post),
      council(text.governance.townCouncil.name, text.governance.townCouncil.post),
      council(text.governance.subdistrictCouncil.name, text.governance.subdistrictCouncil.post),
      person('private-sector', text.governance.commerce.name, text.governance.commerce.post),
      person('private-sector', text.governance.industry.name, text.governance.industry.post),
      person('private-sector', text.governance.tourism.name, text.governance.tourism.post),
      {way: 'official', capacity: 'secretary', officialId: context.caller.actor.officialId ?? ''},
    ],
  )
}

async function seedEthicsCommittee(context: SeedContext): Promise<void> {
  const hr = await loadActorByUsername(context.deps, 'hr-head')
  await createCommittee(
    context,
    {
      kind: 'ethics',
      name: 'คณะกรรมการมาตรฐานจริยธรรมพนักงานส่วนท้องถิ่นประจำจังหวัดมุกดาหาร',
      from: addMonths(context.today, -8),
      letter: text.mandates.provincialOrder,
    },
    [
      person('chair', text.ethics.chair.name, text.ethics.chair.post),
      person('vice-chair', deputyGovernorName, text.assignedDeputy),
      person('local-executive', text.ethics.provincialExecutive.name, text.ethics.provincialExecutive.post),
      person('local-executive', text.ethics.mayor.name, text.ethics.mayor.post),
      person('local-executive', text.ethics.subdistrictExecutive.name, text.ethics.subdistrictExecutive.post),
      person('local-official', text.ethics.provincialClerk.name, text.ethics.provincialClerk.post),
      person('local-official', text.ethics.municipalClerk.name, text.ethics.municipalClerk.post),
      person('local-official', text.ethics.subdistrictClerk.name, text.ethics.subdistrictClerk.post),
      person('expert', text.ethics.expert.name, text.ethics.expert.post),
      person('member-secretary', text.ethics.secretary.name, text.ethics.secretary.post),
      {way: 'official', capacity: 'secretary', officialId: hr.officialId ?? ''},
    ],
  )
}

/** Seeds the screening committee, which reviews appraisal results before they are announced. */
async function seedScreeningCommittee(context: SeedContext): Promise<void> {
  const hr = await loadActorByUsername(context.deps, 'hr-head')
  await createCommittee(
    context,
    {
      kind: 'screening',
      name: 'คณะกรรมการกลั่นกรองผลการประเมินการปฏิบัติราชการจังหวัดมุกดาหาร',
      from: addMonths(context.today, -11),
      letter: text.mandates.provincialOrder,
    },
    [
      person('chair', deputyGovernorName, text.assignedDeputy, {accountName: 'deputy-governor'}),
      ...(await listElectedSeats(context)).slice(0, 4).map((seat): Seat => ({...seat, capacity: 'member'})),
      {way: 'official', capacity: 'secretary', officialId: hr.officialId ?? ''},
    ],
  )
}
