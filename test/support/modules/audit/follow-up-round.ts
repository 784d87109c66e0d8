import type {ExecutionContext} from 'ava'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {setToday} from '../../../sweeps/duties/scenarios.ts'
import type {Client} from '../../client.ts'
import {setUpAuditOffice, type TestPersonWithClient} from './audit-office.ts'
import {sampleScanUpload} from './audit-paper.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from './audit-plans.ts'
import {externalFindingInput} from './external-findings.ts'

export const roundsPath = '/audit/findings/rounds'
export const replyLetter = {doneOn: '15/1/2570', paperNumber: 'มห 0003/7', signer: 'หัวหน้าหน่วย'}

type Typed = Record<string, string | string[]>
type Office = Awaited<ReturnType<typeof setUpAuditOffice>>

/** Names the fields of one finding's row in the reply form. */
export const replyRow = (id: string, fields: Record<string, string>) =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${name}-${id}`, value]))

/** Finds the link on a report's print page to the form that records its signed copy. */
export const findSignedCopyLink = async (client: Client, report: string) =>
  /"(\/documents\/[\w/-]+\/signed-copies\?[^"]*)"/
    .exec((await client.get(report)).text)?.[1]
    ?.replaceAll('&amp;', '&')
    .replaceAll('&#x3D;', '=') ?? ''

/** Returns functions that run a follow-up round through its forms. */
export function createRoundActions(t: ExecutionContext, {deps, id, chief, auditor}: Office) {
  const send = async (path: string, typed: Typed = {}, who: TestPersonWithClient = auditor) =>
    (await createFormSubmitterForLink(t, who.client, path).send(typed, [sampleScanUpload])).location ?? ''
  return {
    send,
    on: (day: string) => setToday(deps, day),
    /** Registers an outside body's finding for the provincial office of `agency`, such as คลัง. @returns its ID */
    async register(agency: string, title: string, more: Record<string, string> = {}) {
      const fields = {title, damage: '', receivedOn: '', replyDueOn: '', ...more}
      const input = externalFindingInput(id(`สำนักงาน${agency}จังหวัดมุกดาหาร`), fields)
      return idFromPath(await postAndAssertAccepted(t, chief, '/audit/findings/others', input))
    },
    /** Starts a round and records its letters. @returns the round's path */
    async startAndSend(typed: Typed = {}) {
      const round = await send(`${roundsPath}/new`)
      await send(`${round}/sending`, {letter: 'มห 0017.6/101', ...typed})
      return round
    },
    /** Submits a form that must be refused or must ask a question. @returns the page's text */
    async refused(path: string, typed: Typed, who: TestPersonWithClient = auditor) {
      const version = String((await readPageJson(who, path)).form.version)
      const answer = await who.client.upload(path, {version, confirmed: '', ...typed}, [sampleScanUpload])
      t.true([409, 422].includes(answer.status), `${path}: ${answer.status}`)
      return answer.text.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')
    },
    replies: async (round: string): Promise<string[]> =>
      (await readPageJson(auditor, round)).rows.map(({badge}: {badge: {label: string}}) => badge.label),
    finding: (findingId: string) =>
      deps.db.selectFrom('finding').selectAll().where('id', '=', findingId).executeTakeFirstOrThrow(),
  }
}

/** An audit unit on 15 January 2570, without findings. */
export async function setUpFollowUpRound(t: ExecutionContext) {
  const office = await setUpAuditOffice(t)
  return {...office, ...createRoundActions(t, office)}
}
