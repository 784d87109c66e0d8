// What strangers are shown. Nothing here comes from a docket but its number, its day, and what was written for them.

import type {Reader, Translate} from '#core'
import {idsOf, type Keys} from '#lib'
import {refusedNotice} from '#services/accounts'
import {addingForm, type Following, fileFields, type Sender, type Sent} from '#services/portal'
import {readSetting} from '#services/settings'
import {type Day, withoutOthers} from '#thai'
import {callout} from '#web'
import {newsForCentre} from '../centre/centre.ts'
import {complainantsOf} from '../complainant/complainant.store.ts'
import {identityOf} from '../complainant/complainant.ts'
import type {ComplainantTable} from '../complainant/tables.ts'
import {dossiersOf} from '../docket/docket.store.ts'
import {isEnd} from '../docket/docket.ts'
import {hasReader} from '../docket/readers.store.ts'
import {ever} from '../docket/standing.ts'
import type {DocketTable} from '../docket/tables.ts'
import {idsJoinedTo} from '../screening/joined.store.ts'
import {joinChainOf} from './report.actions.ts'
import {additionFields} from './report.fields.ts'

/** Five words for some thirty states: which of them it is would tell what becomes of an official. */
function progressOf({state, caseOn}: DocketTable) {
  if (state === 'handed-over') return 'sentOn'
  if (isEnd(state)) return 'ended'
  if (state === 'received') return 'received'
  return caseOn === null ? 'screening' : 'underWay'
}

/** What was told in his own docket since he wrote; of one that it was joined to, the result since. Never another's name. */
async function toldToComplainant(db: Reader, keys: Keys, sender: ComplainantTable, chain: DocketTable[], t: Translate) {
  const dossiers = await dossiersOf(db, chain)
  const ids = new Set([...idsOf(chain), ...(await idsJoinedTo(db, chain.at(-1)?.id ?? ''))])
  const writers = (await Promise.all([...ids].map((id) => complainantsOf(db, id)))).flat()
  const people = writers.map((row) => identityOf(keys, row))
  return dossiers.flatMap((dossier, at) => {
    const joinedAt = dossiers[at - 1]?.steps.findLast(({kind}) => kind === 'joined')?.id ?? ''
    return ever({...dossier, who: null}, 'told')
      .filter(({id, details}) => id > sender.id && (at === 0 || (details.what === 'result' && id > joinedAt)))
      .map(({onDay, details, words: text}) => ({
        onDay,
        what: t(`complainant.what.${details.what}`),
        words: text && withoutOthers(text, people)(identityOf(keys, sender)),
      }))
  })
}

/** His code now opens the centre's page as well. */
const isAtCentre = async (db: Reader, docketId: string, today: Day): Promise<boolean> =>
  (await readSetting(db, 'centre.open', today)) === 'on' && (await newsForCentre({db}, [docketId]))[0]?.isSent === true

export async function progressPage(
  {db, keys}: {db: Reader; keys: Keys},
  {sender, visit, megabytes}: Following<ComplainantTable & Sender>,
  sent: Sent,
  today: Day,
  t: Translate,
) {
  const chain = await joinChainOf(db, sender.docketId)
  const own = chain[0] as DocketTable
  const now = chain.at(-1) as DocketTable
  const progress = progressOf(now)
  const isUnread = progress === 'received' && !(await hasReader(db, now.desk, today))
  const missing = own.desk === null ? 'nobody' : isUnread ? 'noReader' : null
  const elsewhere = missing ?? (sender.namesGovernor === 1 ? 'governor' : null)
  return {
    title: t(visit.isNew ? 'door.received' : 'publicReport.follow'),
    crumbs: [],
    code: visit.isNew ? visit.code : null,
    reference: own.reference,
    receivedOn: own.receivedOn,
    progress,
    progressWords: t(`publicReport.progress.${progress}`),
    elsewhere:
      elsewhere && callout('attention', t(`publicReport.elsewhere.${elsewhere}`), t('publicReport.elsewhere.where')),
    atCentre: progress === 'sentOn' && now === own && (await isAtCentre(db, own.id, today)),
    told: await toldToComplainant(db, keys, sender, chain, t),
    refused: refusedNotice(sent.formState, t),
    isOpen: !isEnd(now.state),
    // what he typed comes back even when it can no longer be added
    words:
      isEnd(now.state) && sent.form !== 'words' ? null : addingForm('words', additionFields, 'publicReport', sent, t),
    files: addingForm('files', fileFields(megabytes, true), 'publicReport', sent, t),
  }
}
