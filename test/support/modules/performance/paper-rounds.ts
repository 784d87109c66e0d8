import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {sampleFileBytes} from '../../services/files.ts'
import {postAcceptedForm} from '../committee/meetings.ts'
import {provinceName, setUpAppraisalOffice} from './appraisals.ts'

const scan = {field: 'scans', name: 'ฉบับลงนาม.pdf', bytes: sampleFileBytes.pdf}

/** Fetches a form's current version, and submits `fields` with that version and a scan. */
export async function sendWithScan(client: Client, path: string, fields: Record<string, string>, files = [scan]) {
  const version = /name="version" value="(\d+)"/.exec((await client.get(path)).text)?.[1] ?? '0'
  return client.upload(path, {version, ...fields}, files)
}

/** Returns the last action that a record's page lists as signed on paper and entered later. */
export async function readLastActionSignedOnPaper(client: Client, path: string) {
  const {panels} = (await client.getJson(path)).json()
  return panels.find(({view}: {view: string}) => view === 'signatures/_panel')?.model.acts.at(-1)
}

export const paperAnnouncementInput = {doneOn: '25/9/2569', paperNumber: '12/2569', signer: 'นายลงนาม ด้วยปากกา'}

/** Sets up the officials' first appraisal round of 2570, to be entered from paper after it has ended. */
export async function setUpAppraisalRoundOnPaper(t: ExecutionContext, today = '2027-05-20') {
  const office = await setUpAppraisalOffice(t, {today})
  const {hr, deps, id} = office
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id(provinceName)})
  const path: string = (await hr.getJson('/appraisal?year=2570')).json().items[0].href
  const announce = (fields: Record<string, string> = {}, files?: (typeof scan)[]) =>
    sendWithScan(hr, `${path}/from-paper`, {...paperAnnouncementInput, ...fields}, files)
  const row = () =>
    deps.db
      .selectFrom('appraisalRound')
      .selectAll()
      .where('id', '=', path.split('/').at(-1) ?? '')
      .executeTakeFirstOrThrow()
  return {...office, path, announce, row}
}
