import { defineSubcommand } from '#cli/program.ts';

export const readmePicturesCommand = () =>
  defineSubcommand('readme-pictures', {
    summary: 'Makes the pictures of the README and of the guides',
    details:
      'It builds and starts Synod, plays each scene in real tabs, and writes its pictures to static/pictures. The animation is filmed in real time, so it needs a quiet machine.',
    example: 'npm run lab -- readme-pictures liar first-workshop',
    exitStatus: {
      0: 'the pictures are written',
      1: 'a screen does not show what its document says',
    },
  })
    .argument(
      '[scenes...]',
      'only these scenes; a file in static/pictures begins with the name of its scene',
    )
    .action(async (scenes) => {
      const { makeReadmePictures } = await import('./make-pictures.ts');
      await makeReadmePictures(scenes);
    });
