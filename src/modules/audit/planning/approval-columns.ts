// The columns that the lists of charters and plans share.
import type {Translate} from '#core'
import {type ListColumn, translatedCodes} from '#services/lists'
import {approvalStateTones} from '../approval.ts'
import type {ApprovalState} from '../tables.ts'

type Approved = {state: ApprovalState | null; approvedOn: string | null}

export const buildApprovalColumns = <Row extends Approved>(t: Translate): ListColumn<Row>[] => [
  {
    name: 'state',
    label: t('audit.state.title'),
    value: (row) => row.state,
    ...translatedCodes(Object.keys(approvalStateTones), 'audit.state', t),
    tone: ({state}) => state && approvalStateTones[state],
  },
  {name: 'approvedOn', label: t('audit.approvedOn'), kind: 'day', value: (row) => row.approvedOn},
]
