import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {postAcceptedForm} from '../committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  setUpAppraisalOffice,
  uniformLevelsInput,
} from '../performance/appraisals.ts'

export const teamworkCompetency = 'การทำงานเป็นทีม'
export const developmentRootPath = '/duties/development'

/**
 * Sets up an office on 5 April 2570 with one reviewed appraisal. The official scored low in teamwork, and has entered
 * one development need.
 */
export async function setUpOfficeWithReviewedAppraisal(t: ExecutionContext) {
  const office = await setUpAppraisalOffice(t)
  const {deps, head, official, governor, hr} = office
  const round = await openTestAppraisalRound(t, office)
  const {address: path, share} = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  await postAcceptedForm(t, official.client, `${path}/development`, {
    need: 'การใช้ตารางคำนวณ',
    way: 'เรียนออนไลน์',
    period: 'พฤษภาคม',
  })
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, {
    ...uniformLevelsInput('4'),
    competency4: '3',
    competency5: '2.99',
  })
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  const tell = () => postAcceptedForm(t, hr, `${round}/results`)
  return {...office, form: path, begin: `${developmentRootPath}/plans?appraisal=${path.split('/').at(-1)}`, tell}
}

export const readDevelopmentPage = async (client: Client, path: string) => (await client.getJson(path)).json()

export const courseInput = (more: Record<string, string> = {}) => ({
  title: 'ทีมงานที่ดี',
  need: teamworkCompetency,
  provider: 'ocsc',
  trainingKind: 'course',
  startsOn: '1/4/2570',
  endsOn: '2/4/2570',
  hours: '12',
  places: '2',
  budget: '20,000',
  ...more,
})

export async function setUpPlannedCourse(t: ExecutionContext, more = {}) {
  const office = await setUpAppraisalOffice(t)
  const address = await postAcceptedForm(t, office.hr, `${developmentRootPath}/courses/new`, courseInput(more))
  const file = async (officialId: string) => {
    const rows = office.deps.db.selectFrom('officialEntry').selectAll().where('officialId', '=', officialId)
    const valid = await rows.where('kind', '=', 'training').where('supersededAt', 'is', null).execute()
    return valid.map(({details, version}) => ({...JSON.parse(details), version}))
  }
  const fields = async (): Promise<string[]> =>
    (await readDevelopmentPage(office.hr, address)).rows.map(({id}: never) => `result-${id}`)
  return {...office, address, file, fields}
}
