import test from 'ava'
import {onceOf} from '../../support/database.ts'
import {loadExampleTrailGaps} from '../../support/example.ts'

type Reasons = Record<string, string>

/**
 * Columns that audit trail events need not record, keyed by the reason. `*` stands for all tables, or for all columns
 * of a table.
 */
const untold: Reasons = {
  'counts, orders or finds rows':
    '*.id *.version *.accessVersion *.place *.position position.number indicator.number *.sortKey *.searchText *.shelf ' +
    '*.numberKey *.referenceKey *.numberYear officialTrigram.* resolutionTrigram.* official.nationalIdIndex file.chunks',
  'is what the type of the event says':
    '*.state personnelOrder.issued officialEntry.removed followUp.kind improvementFollowUp.kind engagementAgency.isAudited',
  'is a paper as it went up, which its event seals with a hash':
    '*.document *.figures *.content *.names agreementChange.newEdition agreementChange.oldEdition certificate.said ' +
    'agreementReport.progress agreementReport.scale engagement.atReport',
  'repeats by date what the events about a person, position or matter tell':
    'officialPosting.* officialSalary.* officialStatus.* officialCircumstancePast.* positionState.* matterStanding.*',
  'is emptied when a matter goes to HR, and would tell what it was about':
    'matter.topic matter.district matter.subdistrict matter.spot matter.petitionerKind matter.replyWay',
  'is told as the number of the letter, or by the event of its signature': 'link.year link.number link.signatureId',
  'points to a signature, which has its own event or is told as its lines':
    'docketStep.signatureId giftPolicy.signatureId controlReport.signatureId controlAssessment.signatureId ' +
    'controlReview.signatureId riskPlan.signatureId',
  'follows from what is told of a matter': 'outsideNumber.keyedVersion telling.stands',
  'follows from other records':
    'auditable.assessors riskAssessment.things riskAssessment.assessed riskAssessment.frozenAt ' +
    'register.lastNumber official.positionId meeting.members meeting.present',
  'is worked out for many at once, and stands in the annex of its order':
    'salaryLine.* salaryPool.name salaryRound.screenedFigures personnelOrder.terms personnelOrderLine.eve',
  'names the live pages that its kept copy holds': 'disclosure.pages',
  'is copied from the list of the year, whose source is told':
    'duty.listHash duty.more dutyItem.kind dutyItem.listed dutyItem.page dutyItem.yearsBack dutyItem.doneBy',
  'may be an illness, which not every reader of the history may know': 'officialLeave.reason',
  'is what other records said at that moment': 'officialLeave.asSigned officialLeaveTotal.formsIncluded',
  'is told in days, or follows from the days that are told':
    'officialLeave.approvedHalves officialLeaveTotal.leaveHalves officialLeaveTotal.unexcusedHalves ' +
    'officialLeaveTotal.vacationLeftHalves',
  'says which result a follow-up is about, and from when':
    'resultFollowUp.subject resultFollowUp.ruleId resultFollowUp.fact resultFollowUp.assignedAfter ' +
    'resultException.ruleTitle resultException.recordLabel',
  'follows from the rule, repeats the form, or names a job':
    'ruleChange.keeper ruleChange.typed ruleChange.impactJobId',
  'repeats its event as a sentence for the overseers': 'alert.message',
  'follows from the signer’s name and the register': 'signature.unverified signature.signerOffice',
  'is logged as probationEvaluationNumber': 'probationEvaluation.number',
  'is told by the event of each file': 'signature.scans',
  'is told by their numbers': 'reportOrder.findingIds',
  'is told by the follow-up event of each finding': 'followUpLetter.followUpIds',
  'is told as the letter in the history of the engagement': 'finding.letterId',
  'is withheld from external assessors, who read the history': 'annualAuditReport.mainFindings',
  'is told by his name': 'dutyItem.ownerId',
  'is told as those who attended': 'ethicsActivity.staff',
  'is told by its title': 'dutyEvidence.page ethicsActivity.plannedId',
  'is for who asked and who answered': 'ethicsQuestion.*',
  'is gone when the member withdraws his question': 'itemQuestion.text itemQuestion.answer',
  'is told when the change to the agreement is drafted': 'indicator.targets',
  'is told as the overall score; of an action, by what it demands': 'pmqaAssessment.marks dutyItem.more',
  'is told as the last day, which is the day before': 'committeeMember.endedOn',
  'is printed on the archived edition, or told by the event of the signature':
    'signature.signer signature.capacity signature.lines decisionStep.signatureId',
  'repeats the values of the text whose hash is told': 'decision.facts',
  'is told in words, together with others':
    'workingPaper.sample workingPaper.ledgerResults workingPaper.tickSheets ledgerResult.* officialEntry.details ' +
    'appraisalRound.probationResultsWeight appraisalRound.probationBehaviourWeight ' +
    'committeeMember.office hitExplanation.*',
  'repeats the lines of the background as hashes': 'agendaItem.generatedLines',
  'is saved while somebody types; the event of the minutes tells it': 'agendaItem.discussion',
  'is for the person and his assessor; the result is told': 'appraisalItem.selfScore appraisalShare.selfComment',
  'would tell who came to the Damrongtham centre': 'petitioner.*',
  'is personal data of an applicant, which the trail would keep for ever':
    'dataRequest.applicant dataRequest.contact dataRequest.words dataRequest.identifiedBy',
  'is told as the name of the activity': 'processingActivity.code',
  'is what a comparison found; each decision is told with the name and the field': 'difference.*',
  'is told as the number of lines of an order that were keyed': 'keyedLine.*',
  'is encrypted': 'permissionRequest.contactSealed',
  'is known when the last piece of a new file is written': 'file.sha256',
  'is left out for an encrypted file, whose event has no name': 'file.name file.sealed',
  'would tell the whole committee whom a secret matter concerns': 'agendaOffer.concerned',
  'is about a file that is deleted after some days': 'import.*',
}

/**
 * Columns whose initial value may be missing from the audit trail, grouped by the reason. The initial value is not
 * lost, because any later change to the column records the old value.
 */
const untoldAtFirst: Reasons = {
  'is made for many at once, from records that have events of their own':
    'appraisal.* appraisalItem.* appraisalShare.* practiceScore.* cycleStep.* decisionStep.* signOff.* ' +
    'agreementReport.* personnelOrderLine.* improvementAction.* sampledEngagement.* registerKind.* ' +
    'register.* planEdition.* distribution.*',
  'is copied from an earlier record or from the register':
    'auditable.* agendaOffer.* engagementObjective.* planItem.kind planItem.otherAgencyIds planOmission.reason',
  'is told in another unit': 'auditorTraining.minutes workHours.minutes workHours.isSpread indicatorResult.value',
  'is told by its length, as it may be many pages':
    'auditCharter.text longTermAuditPlan.strategy engagementReport.summary',
  'is how a file was read; the file and the hash of its rows are told': 'ledger.fields ledger.sheets',
  'would let a guessed letter or code be tried': 'complainant.letterHash complainant.receiptHash',
  'is for few eyes': 'ballot.choice recusal.ground recusal.way riskOpinion.scores',
  'says how the record came about':
    'account.lang decision.amount decision.note mandate.matters appraisalReview.agrees correctionRequest.asked ' +
    'crossReference.fromKind crossReference.toKind decision.matter engagementSample.size ' +
    'engagementSample.populationHash mandate.awaitsSecond ' +
    'officialEntry.deed personnelOrder.origin qualityAssessment.kind qualityAssessment.onPaper ' +
    'decision.subject agendaItem.sourceSubject lateEntry.act ' +
    'signature.act signature.source signature.subject signature.fillsBlank ' +
    'resolution.members resolution.entitled resolution.present',
}

const columnsOf = (reasons: Reasons) => Object.values(reasons).flatMap((list) => list.split(' '))

const covers = (listed: string, column: string) => {
  const [table, name] = column.split('.')
  return [column, `*.${name}`, `${table}.*`].includes(listed)
}

const has = (reasons: Reasons) => (column: string) => columnsOf(reasons).some((listed) => covers(listed, column))

onceOf(test)('the audit trail records every column that an action fills or changes', async (t) => {
  const isUntold = has(untold)
  const isUntoldAtFirst = has(untoldAtFirst)
  // The audit trail need not log a new row's foreign keys (columns ending in `Id`). They only link the row to other
  // records, which the event already names.
  const isKnown = (column: string) => isUntoldAtFirst(column) || column.endsWith('Id')
  const found = await loadExampleTrailGaps()
  const holes = found.untold.filter(({column, how}) => !isUntold(column) && !(how === 'filled' && isKnown(column)))
  t.deepEqual(holes, [])
  const outlived = [...columnsOf(untold), ...columnsOf(untoldAtFirst)].filter(
    (listed) => !found.untold.some(({column}) => covers(listed, column)),
  )
  t.deepEqual(outlived, [], 'these are told by now')
})

onceOf(test)(
  'every field that an action writes to the audit trail can be displayed in the record’s history',
  async (t) => {
    t.deepEqual((await loadExampleTrailGaps()).unread, [])
  },
)
