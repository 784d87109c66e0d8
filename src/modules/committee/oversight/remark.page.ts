import {can, type Deps} from '#core'
import {filesForMany} from '#services/files'
import {confirmButton, type PersonalReader} from '#web'
import type {CommitteeTable} from '../tables.ts'
import {projectPath, visitSubject} from './oversight.ts'
import {mayTakeBack} from './remark.actions.ts'
import {remarkSubject, remarksOf} from './remark.store.ts'
import type {OversightVisitTable} from './tables.ts'

/** @returns what the members added to a visit of this project, for the partial `_remarks` */
export async function remarksShown(deps: Deps, committee: CommitteeTable, projectId: string, reader: PersonalReader) {
  const {t} = reader
  const all = await remarksOf(deps.db, projectId)
  const ids = all.map(({id}) => id)
  const pictures = await filesForMany(deps, remarkSubject, ids, t)
  const isOpen = committee.closedOn === null
  return (visit: OversightVisitTable) => {
    const path = `${projectPath(projectId)}/visits/${visit.id}/remarks`
    const key = can(reader.ability, 'edit', visitSubject, visit) ? 'enter' : 'form.add.title'
    return {
      add: isOpen ? {href: path, label: t(`visitRemark.${key}`)} : null,
      items: all
        .filter(({visitId}) => visitId === visit.id)
        .map((remark) => {
          const withdrawal = {
            action: `${path}/${remark.id}/withdrawal`,
            label: t('visitRemark.withdraw'),
            what: t('visitRemark.withdrawWhat'),
            danger: true as const,
          }
          return {
            id: remark.id,
            name: remark.memberName,
            at: remark.recordedAt,
            text: remark.text,
            pictures: pictures.get(remark.id) ?? [],
            withdraw: isOpen && mayTakeBack(remark, visit, reader) ? confirmButton(withdrawal, t) : null,
          }
        }),
    }
  }
}

export type RemarksShown = Awaited<ReturnType<typeof remarksShown>>
