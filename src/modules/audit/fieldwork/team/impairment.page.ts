// The impairments of each auditor, as far as the reader may know them, and the memorandum that discloses them to the
// governor.
import {type Action, can} from '#core'
import {memo} from '#services/approvals'
import {formatDay} from '#thai'
import type {PageReader} from '#web'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import type {ImpairmentTable} from '../engagement/tables.ts'
import {kinPath} from './auditor-kin.ts'
import {type Impairment, keyOf, personal} from './impairment.ts'
import {teamPath} from './team.ts'

/** `open`: changes are still possible; `ownId`: the reader's own id as an official. */
export type ImpairmentPlace = {engagement: EngagementRow; address: string; open: boolean; ownId: string | null}

export const impairmentRows = (all: readonly Impairment[], place: ImpairmentPlace, reader: PageReader) =>
  all.map((impairment) => rowOf(impairment, place, reader))

function rowOf(impairment: Impairment, {engagement, address: path, open, ownId}: ImpairmentPlace, reader: PageReader) {
  const {ability, lang, t} = reader
  const {officialId, kind, message, disclosed, bars, row} = impairment
  const whose = {officialId, unitId: engagement.unitId}
  const may = (action: Action<'Impairment' | 'AuditorKin'>, subject: 'Impairment' | 'AuditorKin' = 'Impairment') =>
    can(ability, action, subject, whose)
  // only the auditor himself, the head of the unit and the governor see what he declared
  const reason = kind !== 'declared' || may('read') ? message : personal
  const shown = kind === 'kin' && !may('read', 'AuditorKin') ? 'declared' : kind
  const isOwn = open && officialId === ownId
  return {
    kind: t(`team.kind.${reason === personal && shown === 'declared' ? 'personal' : shown}`),
    text: t(reason.key, reason.values),
    state: bars
      ? {label: t('team.bars'), tone: 'attention'}
      : disclosed
        ? {label: t('team.disclosed'), tone: 'good'}
        : {label: t('team.warns'), tone: 'info'},
    safeguard:
      row?.disclosedOn && may('read')
        ? t('team.disclosedOn', {
            day: formatDay(row.disclosedOn, lang, 'long'),
            letter: row.disclosureLetter ?? '',
            safeguard: row.safeguard ?? '',
          })
        : null,
    kin: kind === 'kin' && may('read', 'AuditorKin') ? kinPath(officialId) : null,
    end:
      isOwn && kind === 'declared' && row && row.endedOn === null && may('declare')
        ? `${path}/impairments/${row.id}/end`
        : null,
    disclose:
      isOwn && kind !== 'look-back' && !disclosed && may('disclose')
        ? `${path}/impairments/${keyOf(impairment)}/disclosure`
        : null,
    mistake: isOwn && row && may('declare') ? `${path}/impairments/${row.id}/mistake` : null,
    print: disclosed && row && may('read') ? `${path}/impairments/${row.id}/print` : null,
  }
}

/** A private tie that another module knows of. */
export const privateTieRow = (t: PageReader['t']) => ({
  kind: t('team.kind.personal'),
  text: t('interest.tied.declare'),
  state: {label: t('team.warns'), tone: 'info'},
  ...{safeguard: null, kin: null, end: null, disclose: null, mistake: null, print: null},
})

/** The memorandum to the governor; an official paper is Thai, whoever reads it. */
export function disclosureSheet(
  engagement: EngagementRow,
  row: ImpairmentTable,
  {name, post, from, to}: {name: string; post: string; from: string; to: string},
) {
  const title = `รายงานเหตุที่อาจกระทบต่อความเที่ยงธรรมในการตรวจสอบเรื่อง ${engagement.title}`
  const document = {
    opening: `ด้วยข้าพเจ้า ${name} ${post} มีเหตุที่อาจกระทบต่อความเที่ยงธรรมในการปฏิบัติงานตรวจสอบเรื่อง ${engagement.title} ของ${engagement.agencyName} งานที่ ${engagement.number}/${engagement.fiscalYear} จึงขอเปิดเผยเหตุดังกล่าวและมาตรการที่ใช้รองรับ ดังนี้`,
    blocks: [
      {kind: 'heading' as const, text: 'เหตุที่อาจกระทบต่อความเที่ยงธรรม'},
      ...row.what.split(/\n+/).map((text) => ({kind: 'text' as const, text: text.trim()})),
      {kind: 'heading' as const, text: 'มาตรการที่ใช้รองรับ'},
      ...(row.safeguard ?? '').split(/\n+/).map((text) => ({kind: 'text' as const, text: text.trim()})),
    ],
    closing: 'จึงเรียนมาเพื่อโปรดทราบ',
  }
  const day = row.disclosedOn ?? ''
  return {
    ...memo({title, day, to, from, document, letter: row.disclosureLetter}),
    signer: post,
    signerName: null,
    back: teamPath(engagement.id),
  }
}
