export {appraisalRuleSubject} from './appraisal.rule-subject.ts'
