// Publishes a round's announcement together with its signatures on paper.
import {orNotFound} from '#lib'
import type {RecordNumbering} from '#services/approvals'
import {field} from '#web'
import {listAnnouncementNumberConfirmations} from './announcement-number.ts'
import {announceRound, mayEditRound} from './round.actions.ts'
import {roundById} from './round.store.ts'

const fields = {
  announcementNumber: field.text(120, {
    label: 'appraisalRound.field.announcementNumber',
    help: 'appraisalRound.numberOnPaperHelp',
    width: 'medium',
    optional: true,
  }),
}

export const announcementNumbering: RecordNumbering<typeof fields> = {
  fields,
  isAllowed: async (db, ability, id) => mayEditRound(ability, orNotFound(await roundById(db, id))),
  questions: async ({db}, id, {announcementNumber, signedOn}) =>
    listAnnouncementNumberConfirmations(db, orNotFound(await roundById(db, id)), announcementNumber, signedOn),
  async issue(tx, deps, id, {announcementNumber, signedOn, signerChanges}) {
    const {version} = orNotFound(await roundById(tx.db, id))
    const published = {announcementNumber: announcementNumber ?? '', announcedOn: signedOn}
    await announceRound(tx, deps, id, {...published, signerChanges, version})
  },
}
