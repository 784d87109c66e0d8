export const minorCases = {
  vehicle: {
    accused: 'Chatchai Ninketsan',
    title: 'Private use of an official vehicle',
    what: 'The office’s pickup truck was seen twice at a market on days off, and was used to carry personal belongings.',
    evidence: 'Photographs of the vehicle and its number plate',
    complainant: 'Mrs Bualoi Talatchao',
    screening:
      'The complaint includes photographs, and states dates and times that can be checked against the vehicle log.',
    grounds: 'The vehicle log shows no request for those days, and the odometer reading rose by 84 kilometres.',
    charge: {
      act: 'Using a pool vehicle for private purposes twice without permission',
      whenWhere: 'On two government holidays, in Mueang Mukdahan District',
      section: 'Section 82 (2)',
      evidence: 'Photographs, the vehicle log and the odometer readings',
    },
    defence: 'I did use the vehicle to move house, and have repaid the cost of the fuel.',
    penalty: 'Used a pool vehicle for private purposes twice without permission, in breach of official regulations',
    payer: 'Mukdahan Treasurer',
  },
  rudeness: {
    accused: 'Anchali Singratsai',
    title: 'Rudeness to a member of the public',
    what: 'The official shouted at an elderly person whose form was incomplete and refused to accept it, in front of other visitors.',
    complainant: 'Mr Prasit Bankhok',
    screening: 'The complaint clearly states the date, the time and the service counter.',
    grounds: 'The CCTV footage and the queue ticket are consistent with the complaint.',
    charge: {
      act: 'Speaking rudely to a member of the public and failing to assist them',
      whenWhere: 'at about 09:30, at the service counter on the ground floor of the Provincial Hall',
      section: 'Section 82 (8)',
      evidence: 'CCTV footage and the statements of those present',
    },
  },
}
