export const privacy = {
  activities: {
    personnel: {
      purpose: 'To keep the personnel register, make appointments and pay remuneration',
      recipients:
        'Parent departments, the Office of the Civil Service Commission and the Comptroller General’s Department',
    },
    accounts: {
      purpose: 'To authenticate users and to trace who did what',
      recipients: 'Not disclosed, unless a competent officer requires it by law',
    },
    performance: {
      purpose: 'To appraise performance and award salary increases',
      recipients: 'Superiors and the screening committee',
    },
    discipline: {
      purpose: 'To consider complaints and conduct disciplinary proceedings',
      recipients: 'Inquiry committees, the Civil Service Sub-Commission and the National Anti-Corruption Commission',
    },
    centre: {
      purpose: 'To receive and follow up complaints from the public',
      recipients: 'The agency that handles the case, as far as the petitioner consents',
    },
  },
  contact: 'Data Protection Officer, Mukdahan Provincial Office, Provincial Hall, tel. 0 4200 0000',
  retention: 'As in the office’s records retention schedule',
  cameras: {
    name: 'CCTV at the Provincial Hall',
    whom: 'Staff and visitors',
    held: 'Video footage with date and time',
    purpose: 'To keep the building secure',
    recipients: 'Police investigators, on written request',
    retention: '30 days, then overwritten',
  },
  lostDrive: {
    title: 'Loss of a flash drive with a list of course participants',
    nature:
      'An unencrypted flash drive was lost in transit. It held names, national ID numbers and bank account numbers.',
    effects: 'The data could be used for impersonation or fraud.',
    measures: 'The loss was reported to the police, and storing personal data on unencrypted media was prohibited.',
    notifiedBy: 'A letter to each person',
    remedy: 'Help with asking the banks to monitor the accounts',
  },
  request: {
    applicant: 'Mrs Buala Rimkhong',
    address: '12 Village 3, Bang Sai Yai Subdistrict, Mueang Mukdahan District',
    identifiedBy: 'Showed her national ID card to an officer',
    wording: 'I request a copy of the data that the Damrongtham Centre holds about me.',
  },
  wrongRecipient: {
    title: 'Payroll emailed to the wrong recipient',
    nature: 'A file with names, positions and salaries was sent to one other agency.',
  },
  holdReason: 'The Administrative Court has summoned the documents of this case',
}
