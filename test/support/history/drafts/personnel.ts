// Stories of the orders, appraisals and salary increases that HR and appraisers draft.

import type {ExecutionContext} from 'ava'
import {postAcceptedForm} from '../../modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  setUpAppraisalOffice,
  uniformLevelsInput,
} from '../../modules/performance/appraisals.ts'
import {sendWithScan} from '../../modules/performance/paper-rounds.ts'
import {setUpPersonnelOrderOffice} from '../../modules/personnel/hr-desk.ts'
import {ratesWithinBudget, setUpSalaryRoundOffice} from '../../modules/salary/salary.ts'
import {changeForm, deletedText, releasedText, type Story} from './story.ts'

const issuedOrderStory =
  (role: 'governor' | 'deputy-governor'): Story =>
  async (t) => {
    const {deps, hr, as, draft} = await setUpPersonnelOrderOffice(t)
    const order = await draft({subject: deletedText}, {toSalary: '30,000'})
    await changeForm(t, hr, `${order}/heading`, {subject: releasedText})
    const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
    await postAcceptedForm(t, hr, `${order}/enforcement`, {version: String(version)})
    return {deps, reader: await as({roles: [role]}), author: hr, pages: [order]}
  }

export const orderStories: Record<string, Story> = {
  'an issued order that the governor reads': issuedOrderStory('governor'),
  'an issued order that a deputy governor reads': issuedOrderStory('deputy-governor'),
}

/** Sets up an appraisal whose appraiser saved a comment and changed it before finishing. The governor reviews it. */
export async function setUpRewordedAppraisal(t: ExecutionContext) {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official} = office
  const round = await openTestAppraisalRound(t, office)
  const {share, address} = await loadOfficialAppraisal(deps, official.id)
  const score = (fields: Record<string, string>) => postWithCurrentVersion(t, head.client, `${share()}/scores`, fields)
  async function tell() {
    await postWithCurrentVersion(t, office.governor, `${address}/review`, {agrees: 'yes'})
    await postAcceptedForm(t, hr, `${round}/results`)
  }
  async function importTotal() {
    const file = {field: 'file', name: 'คะแนน.csv', bytes: Buffer.from('ชื่อ-สกุล,คะแนนรวม\nวีระ ขยันยิ่ง,90')}
    const {location} = await hr.upload(`${round}/paper-scores`, {}, file)
    t.is((await sendWithScan(hr, location?.replace(/\?.*/, '') ?? '', {doneOn: '5/4/2570'})).status, 303)
  }
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  await score({...uniformLevelsInput('2'), finished: '', comment: deletedText})
  return {...office, address, share, score, tell, importTotal, released: {deps, author: head.client, pages: [address]}}
}

export const appraisalStories: Record<string, Story> = {
  async 'an appraisal that reached its reviewer'(t) {
    const {governor, score, released} = await setUpRewordedAppraisal(t)
    await score({...uniformLevelsInput('4'), comment: releasedText})
    return {...released, reader: governor}
  },
  async 'an appraisal that was scored twice before its official was told'(t) {
    const {head, official, share, score, tell, released} = await setUpRewordedAppraisal(t)
    await score({...uniformLevelsInput('2'), comment: deletedText})
    await postAcceptedForm(t, head.client, `${share()}/reopening`)
    await score({...uniformLevelsInput('4'), comment: releasedText})
    await tell()
    return {...released, reader: official.client}
  },
  async 'an appraisal whose total from paper replaced the appraiser’s scoring'(t) {
    const {official, address, score, importTotal, released} = await setUpRewordedAppraisal(t)
    await changeForm(t, official.client, `${address}/development/new`, {
      need: releasedText,
      way: 'อบรม',
      period: 'พ.ค.',
    })
    await score({...uniformLevelsInput('2'), comment: deletedText})
    await importTotal()
    return {...released, reader: official.client}
  },
}

export const appraisalRoundStories: Record<string, Story> = {
  async 'the criteria of an appraisal round that was announced'(t) {
    const {deps, hr, governor, official, id} = await setUpAppraisalOffice(t)
    await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id('จังหวัดมุกดาหาร')})
    const [{href}] = (await hr.getJson('/appraisal?year=2570')).json().items
    for (const method of [deletedText, releasedText]) await changeForm(t, hr, `${href}/edit`, {method})
    const request = await postAcceptedForm(t, hr, `${href}/proposal`, {route: 'governor'})
    await postAcceptedForm(t, governor, `${request}/signature`, {outcome: 'approve', version: '1'})
    await changeForm(t, hr, `${href}/announcement`, {announcedOn: '5/4/2570', announcementNumber: '12/2569'})
    return {deps, reader: official.client, author: hr, pages: [href]}
  },
}

export const salaryLineStories: Record<string, Story> = {
  async 'a salary increase that was ordered'(t) {
    const {deps, hr, people, answered, save, settle, issue} = await setUpSalaryRoundOffice(t)
    const {round, pool, row} = await answered()
    await save(pool, ratesWithinBudget)
    const {href} = await row('เอก')
    for (const remark of [deletedText, releasedText])
      await changeForm(t, hr, `${pool}?person=${href.slice(-26)}`, {ownPercent: '1', remark})
    await issue((await settle(round))[0] ?? '')
    return {deps, reader: people.เอก.client, author: hr, pages: [href]}
  },
}
