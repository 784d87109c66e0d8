// What strangers are shown. Nothing here comes from a docket but its number, its day, and what was written for them.
import type {Reader} from '../../platform/db/database.ts'
import {
  addingForm,
  type Following,
  filesField,
  type Sender,
  type Sent,
  strangersForm,
} from '../../platform/door/door.ts'
import type {FieldDefinition} from '../../platform/http/form.ts'
import type {Given} from '../../platform/http/form-route.ts'
import {refusedNotice} from '../../platform/identity/index.ts'
import type {Translate} from '../../platform/messages/index.ts'
import {readSetting} from '../../platform/settings/index.ts'
import type {Day} from '../../platform/thai/day.ts'
import {newsForCentre} from '../centre/centre.ts'
import type {ComplainantTable} from '../complainant/tables.ts'
import {letterFields, longest, namedField} from '../complaint/letter.ts'
import {dossiersOf} from '../docket/docket.store.ts'
import {isEnd} from '../docket/docket.ts'
import {ever} from '../docket/standing.ts'
import type {DocketTable} from '../docket/tables.ts'
import {docketsOnWay} from './report.actions.ts'

export function reportPage(office: string, ticket: string, given: Given, t: Translate) {
  const {matter, writer} = letterFields('publicReport', t)
  const form = strangersForm([...matter, ...writer], given, t)
  return {title: t('publicReport.title'), crumbs: [], office, ticket, form, refused: refusedNotice(given, t)}
}

/** Five words for some thirty states: which of them it is would tell what becomes of an official. */
function progressOf({state, caseOn}: DocketTable) {
  if (state === 'handed-over') return 'sentOn'
  if (isEnd(state)) return 'ended'
  if (state === 'received') return 'received'
  return caseOn === null ? 'screening' : 'underWay'
}

/** What was told in his own docket; of one that it was joined to, the result. */
async function toldOn(db: Reader, way: DocketTable[], t: Translate) {
  return (await dossiersOf(db, way)).flatMap((dossier, at) =>
    ever({...dossier, who: null}, 'told')
      .filter(({details}) => at === 0 || details.what === 'result')
      .map(({onDay, details, words}) => ({onDay, what: t(`complainant.what.${details.what}`), words})),
  )
}

/** His code now opens the centre's page as well. */
const isAtCentre = async (db: Reader, docketId: string, today: Day): Promise<boolean> =>
  (await readSetting(db, 'centre.open', today)) === 'on' && (await newsForCentre({db}, [docketId]))[0]?.isSent === true

export async function progressPage(
  db: Reader,
  {sender, visit, megabytes}: Following<ComplainantTable & Sender>,
  sent: Sent,
  today: Day,
  t: Translate,
) {
  const way = await docketsOnWay(db, sender.docketId)
  const [own, now] = [way[0], way.at(-1)] as [DocketTable, DocketTable]
  const progress = progressOf(now)
  const elsewhere = own.desk === null ? 'nobody' : sender.namesGovernor === 1 ? 'governor' : null
  const words: FieldDefinition[] = [
    {name: 'words', kind: 'textarea', label: 'publicReport.field.words', help: 'publicReport.help.what', max: longest},
    namedField(t),
  ]
  const files: FieldDefinition[] = [
    filesField(megabytes),
    {name: 'showsWriter', kind: 'checkbox', label: 'publicReport.field.showsWriter', optional: true},
  ]
  return {
    title: t(visit.isNew ? 'door.received' : 'publicReport.follow'),
    crumbs: [],
    code: visit.isNew ? visit.code : null,
    reference: own.reference,
    receivedOn: own.receivedOn,
    progress,
    progressWords: t(`publicReport.progress.${progress}`),
    elsewhere: elsewhere && {
      tone: 'attention',
      title: t(`publicReport.elsewhere.${elsewhere}`),
      text: t('publicReport.elsewhere.where'),
      items: [],
    },
    atCentre: progress === 'sentOn' && now === own && (await isAtCentre(db, own.id, today)),
    told: await toldOn(db, way, t),
    refused: refusedNotice(sent.given, t),
    isOpen: !isEnd(now.state),
    // what he typed comes back even when it can no longer be added
    words: isEnd(now.state) && sent.form !== 'words' ? null : addingForm('words', words, sent, t),
    files: addingForm('files', files, sent, t),
  }
}
