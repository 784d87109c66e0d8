import {chooseDemoTextsByLanguage} from '../../language.ts'
import {annualReport as englishAnnualReport} from './en/annual-report.ts'
import {auditors as englishAuditors} from './en/auditors.ts'
import {districtRound as englishDistrictRound} from './en/district-round.ts'
import {otherFindings as englishOtherFindings} from './en/other-findings.ts'
import {planning as englishPlanning} from './en/planning.ts'
import {programmes as englishProgrammes} from './en/programmes.ts'
import {torts as englishTorts} from './en/torts.ts'
import {universe as englishUniverse} from './en/universe.ts'
import {annualReport as thaiAnnualReport} from './th/annual-report.ts'
import {auditors as thaiAuditors} from './th/auditors.ts'
import {districtRound as thaiDistrictRound} from './th/district-round.ts'
import {otherFindings as thaiOtherFindings} from './th/other-findings.ts'
import {planning as thaiPlanning} from './th/planning.ts'
import {programmes as thaiProgrammes} from './th/programmes.ts'
import {torts as thaiTorts} from './th/torts.ts'
import {universe as thaiUniverse} from './th/universe.ts'

export const annualReportText = chooseDemoTextsByLanguage(thaiAnnualReport, englishAnnualReport)
export const auditorsText = chooseDemoTextsByLanguage(thaiAuditors, englishAuditors)
export const districtRoundText = chooseDemoTextsByLanguage(thaiDistrictRound, englishDistrictRound)
export const otherFindingsText = chooseDemoTextsByLanguage(thaiOtherFindings, englishOtherFindings)
export const planningText = chooseDemoTextsByLanguage(thaiPlanning, englishPlanning)
export const programmesText = chooseDemoTextsByLanguage(thaiProgrammes, englishProgrammes)
export const tortsText = chooseDemoTextsByLanguage(thaiTorts, englishTorts)
export const universeText = chooseDemoTextsByLanguage(thaiUniverse, englishUniverse)
