import { defineSubcommand } from '#cli/program.ts';

export const readmePicturesCommand = () =>
  defineSubcommand('readme-pictures', {
    summary: 'Makes the pictures of the README from the real product',
    details:
      'It builds and starts Synod, plays a scene for each picture in real tabs, and writes the picture to static/pictures. The animation is filmed in real time, so it needs a quiet machine.',
    example: 'npm run lab -- readme-pictures liar.png',
    exitStatus: {
      0: 'the pictures are written',
      1: "a screen does not show what its picture's caption says",
    },
  })
    .argument('[files...]', 'only these files of static/pictures')
    .action(async (files) => {
      const { makeReadmePictures } = await import('./make-pictures.ts');
      await makeReadmePictures(files);
    });
