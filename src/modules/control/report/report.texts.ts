import {defineProposedTexts} from '#services/proposed-texts'
import {cleanLines} from '#thai'
import {listReportAssessments} from '../assessment/assessment.store.ts'
import {mapControlComponents, reportPath, reportSubject} from '../control.ts'
import {isControlReportOpen} from './report.ts'

/**
 * The texts of the province's ปค.4, which quote the submitted assessments. A merge freezes them for the auditors' review,
 * and any change to an assessment undoes the merge.
 */
export const controlReportTexts = defineProposedTexts({
  name: 'control.report',
  table: 'controlReport',
  record: reportSubject,
  editedBy: 'edit',
  isOpen: isControlReportOpen,
  async compose(_deps, db, {id}) {
    const submitted = (await listReportAssessments(db, id)).filter(({state}) => state === 'submitted')
    // An agency that sent its assessment by letter may have no text in Mukda.
    return mapControlComponents((name) =>
      submitted.flatMap((each) => (each[name] ? cleanLines(`${each.agency}: ${each[name]}`) : [])).join('\n'),
    )
  },
  label: (part) => `control.field.${part}`,
  formPath: ({id}) => `${reportPath(id)}/merge`,
  isRestoredWhenEmptied: true,
})
