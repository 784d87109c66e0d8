export const otherFindings = {
  idleEquipment: {
    title: 'Equipment of the waste-at-source project is not in use',
    conditionFound: 'Four organic waste shredders worth 1,160,000 baht have not been used since their acceptance',
    recommendation: 'Draw up a plan for their use, or transfer them to an agency that is ready to use them',
  },
  suspenseAccount: {
    title: 'Uncleared items in the suspense account',
    conditionFound: 'Three items have been in the suspense account for more than a year',
    recommendation: 'Investigate the items and adjust the accounts within the quarter',
  },
  letterFileName: 'Audit results letter.txt',
  reply: 'Reported that a fact-finding committee has been appointed',
  roundReply:
    'The work is still under way. We have assigned an officer to it, and expect to finish in the next quarter.',
}
