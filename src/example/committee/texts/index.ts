import {chooseDemoTextsByLanguage} from '../../language.ts'
import {committees as englishCommittees} from './en/committees.ts'
import {meetings as englishMeetings} from './en/meetings.ts'
import {offers as englishOffers} from './en/offers.ts'
import {oversight as englishOversight} from './en/oversight.ts'
import {committees as thaiCommittees} from './th/committees.ts'
import {meetings as thaiMeetings} from './th/meetings.ts'
import {offers as thaiOffers} from './th/offers.ts'
import {oversight as thaiOversight} from './th/oversight.ts'

export const committeesText = chooseDemoTextsByLanguage(thaiCommittees, englishCommittees)
export const meetingsText = chooseDemoTextsByLanguage(thaiMeetings, englishMeetings)
export const offersText = chooseDemoTextsByLanguage(thaiOffers, englishOffers)
export const oversightText = chooseDemoTextsByLanguage(thaiOversight, englishOversight)
