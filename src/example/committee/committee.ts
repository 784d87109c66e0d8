// Committees of the example province: one with a vacant seat, one whose term is about to end.

import {type Caller, type Deps, transact} from '#core'
import {establishCommittee} from '#modules/committee/committee/committee.actions.ts'
import {endMember, nameMember} from '#modules/committee/committee/member.actions.ts'
import type {NewMember} from '#modules/committee/committee/member.fields.ts'
import {seatsOf} from '#modules/committee/committee/member.store.ts'
import {governorPost, type MemberSource} from '#modules/committee/committee/member.ts'
import {headOfAgency} from '#modules/committee/committee/member-record.store.ts'
import {actorNamed} from '#services/accounts'
import {addDays, addMonths, type Day} from '#thai'
import {callerNamed} from '../acting.ts'
import {deputyGovernorName} from '../people.ts'

type Seat = Partial<NewMember> & {way: MemberSource; capacity: string}

type House = {deps: Deps; caller: Caller; unitId: string; today: Day}

export async function committeesDemo(deps: Deps): Promise<void> {
  const caller = await callerNamed(deps, 'secretary')
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'provincial-office')
    .executeTakeFirstOrThrow()
  const house = {deps, caller, unitId, today: deps.clock.today()}
  await subCommission(house)
  await goodGovernance(house)
  await ethics(house)
  await screening(house)
}

type Founded = {kind: string; name: string; from: Day; letter: string}

/** @returns its id */
async function founded({deps, caller, unitId}: House, {from, ...input}: Founded, seats: readonly Seat[]) {
  const id = await transact(deps, caller, (tx) => establishCommittee(tx, {...input, unitId, establishedOn: from}))
  for (const {way, capacity, ...seat} of seats)
    await transact(deps, caller, (tx) =>
      nameMember(tx, id, {way, capacity}, {replacesId: null, letter: null, fromDay: from, toDay: null, ...seat}),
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

/** Heads of several agencies, each from a different ministry. */
async function elected({deps}: House): Promise<Seat[]> {
  const agencies = ['สำนักงานคลัง', 'สำนักงานเกษตร', 'สำนักงานแรงงาน', 'สำนักงานวัฒนธรรม', 'สำนักงานขนส่ง']
  const seats: Seat[] = []
  for (const agency of agencies) {
    const officialId = await headOfAgency(deps.db, `${agency}จังหวัดมุกดาหาร`)
    if (officialId) seats.push({way: 'official', capacity: 'elected', officialId})
  }
  return seats
}

async function subCommission(house: House): Promise<void> {
  const {deps, caller, today} = house
  const from = addMonths(today, -14)
  const expert = (name: string, post: string, fields: string[], more: Partial<NewMember> = {}) =>
    person('expert', name, post, {fields, otherCommittees: 0, ...more})
  const id = await founded(
    house,
    {kind: 'ocsc-subcommittee', name: 'อ.ก.พ.จังหวัดมุกดาหาร', from, letter: 'พระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551'},
    [
      {way: 'post', capacity: 'chair', positionId: governorPost},
      person('vice-chair', deputyGovernorName, 'รองผู้ว่าราชการจังหวัดที่ได้รับมอบหมาย', {
        accountName: 'deputy-governor',
      }),
      expert('นางมาลี ศรีมุกดา', 'ข้าราชการบำนาญ', ['human-resources'], {accountName: 'member'}),
      expert('นายธรรมรงค์ พันธุ์ดี', 'ทนายความ', ['law']),
      expert('ผู้ช่วยศาสตราจารย์วรรณา แก้วโขง', 'อาจารย์มหาวิทยาลัย', ['management']),
      ...(await elected(house)),
      {way: 'official', capacity: 'secretary', officialId: caller.actor.officialId ?? ''},
    ],
  )
  const leaving = (await seatsOf(deps.db, [id])).filter(({capacity}) => capacity === 'elected').at(-1)
  if (!leaving) throw new Error('the example workbook has no head of an agency')
  const {version} = leaving
  const end = {lastDay: addDays(today, -13), reason: 'ย้ายไปดำรงตำแหน่งที่จังหวัดอื่น', version}
  await transact(deps, caller, (tx) => endMember(tx, id, leaving.id, end))
}

async function goodGovernance(house: House): Promise<void> {
  const districts = ['เมืองมุกดาหาร', 'นิคมคำสร้อย', 'ดอนตาล', 'ดงหลวง', 'คำชะอี', 'หว้านใหญ่', 'หนองสูง']
  const citizens = [
    'นางมาลี ศรีมุกดา',
    'นายบุญมี ทองคำ',
    'นางสายใจ ริมโขง',
    'นายคำพันธ์ ภูผา',
    'นางทองใบ นาคำ',
    'นายสุวรรณ หาดทราย',
    'นางอรุณี ผ้าทอ',
  ]
  const council = (name: string, post: string) => person('local-council', name, post, {localExecutive: 'no'})
  await founded(
    house,
    {
      kind: 'good-governance',
      name: 'คณะกรรมการธรรมาภิบาลจังหวัดมุกดาหาร (ก.ธ.จ.)',
      from: addDays(addMonths(house.today, -34), 10),
      letter: 'พระราชบัญญัติระเบียบบริหารราชการแผ่นดิน พ.ศ. 2534',
    },
    [
      {...person('chair', 'นายปกรณ์ ตรวจการ', ''), post: null, inspector: true},
      ...citizens.map((name, at) =>
        person('civil-society', name, `ผู้แทนอำเภอ${districts[at]}`, at === 0 ? {accountName: 'member'} : {}),
      ),
      council('นายสมพงษ์ สภาดี', 'สมาชิกสภาองค์การบริหารส่วนจังหวัด'),
      council('นางจันทรา เทศบาล', 'สมาชิกสภาเทศบาลเมืองมุกดาหาร'),
      council('นายวีระ บ้านนา', 'สมาชิกสภาองค์การบริหารส่วนตำบล'),
      person('private-sector', 'นายพาณิชย์ ค้าขาย', 'ผู้แทนหอการค้าจังหวัด'),
      person('private-sector', 'นางอุตสาห์ ผลิตผล', 'ผู้แทนสภาอุตสาหกรรมจังหวัด'),
      person('private-sector', 'นายท่องเที่ยว ริมน้ำ', 'ผู้แทนสมาคมธุรกิจท่องเที่ยว'),
      {way: 'official', capacity: 'secretary', officialId: house.caller.actor.officialId ?? ''},
    ],
  )
}

async function ethics(house: House): Promise<void> {
  const hr = await actorNamed(house.deps, 'hr-head')
  await founded(
    house,
    {
      kind: 'ethics',
      name: 'คณะกรรมการมาตรฐานจริยธรรมพนักงานส่วนท้องถิ่นประจำจังหวัดมุกดาหาร',
      from: addMonths(house.today, -8),
      letter: 'คำสั่งจังหวัดมุกดาหาร',
    },
    [
      person('chair', 'นายสุจริต ตั้งมั่น', 'อดีตรองผู้ว่าราชการจังหวัด'),
      person('vice-chair', deputyGovernorName, 'รองผู้ว่าราชการจังหวัดที่ได้รับมอบหมาย'),
      person('local-executive', 'นายบุญเลิศ ริมโขง', 'นายกองค์การบริหารส่วนจังหวัด'),
      person('local-executive', 'นางพรทิพย์ เมืองมุก', 'นายกเทศมนตรี'),
      person('local-executive', 'นายคำพา ดงบัง', 'นายกองค์การบริหารส่วนตำบล'),
      person('local-official', 'นางสาวจิราพร ภูผา', 'ปลัดองค์การบริหารส่วนจังหวัด'),
      person('local-official', 'นายเกษม หอแก้ว', 'ปลัดเทศบาล'),
      person('local-official', 'นายอุทัย นาคำ', 'ปลัดองค์การบริหารส่วนตำบล'),
      person('expert', 'นางเที่ยงธรรม ใจซื่อ', 'ผู้ทรงคุณวุฒิภายนอก'),
      person('member-secretary', 'นายวิเชียร ท้องทุ่ง', 'ท้องถิ่นจังหวัด'),
      {way: 'official', capacity: 'secretary', officialId: hr.officialId ?? ''},
    ],
  )
}

/** This committee looks over the results of appraisals before they are announced. */
async function screening(house: House): Promise<void> {
  const hr = await actorNamed(house.deps, 'hr-head')
  await founded(
    house,
    {
      kind: 'screening',
      name: 'คณะกรรมการกลั่นกรองผลการประเมินการปฏิบัติราชการจังหวัดมุกดาหาร',
      from: addMonths(house.today, -11),
      letter: 'คำสั่งจังหวัดมุกดาหาร',
    },
    [
      person('chair', deputyGovernorName, 'รองผู้ว่าราชการจังหวัดที่ได้รับมอบหมาย', {accountName: 'deputy-governor'}),
      ...(await elected(house)).slice(0, 4).map((seat): Seat => ({...seat, capacity: 'member'})),
      {way: 'official', capacity: 'secretary', officialId: hr.officialId ?? ''},
    ],
  )
}
