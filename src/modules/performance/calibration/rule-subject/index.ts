// Presents appraisals as facts for compliance rules to check.

export {appraisalRuleSubject} from './appraisal.rule-subject.ts'
